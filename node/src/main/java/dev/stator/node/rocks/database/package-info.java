/** Opens and tunes RocksDB, owns its native objects, and handles its damage. */
@org.jspecify.annotations.NullMarked
package dev.stator.node.rocks.database;
