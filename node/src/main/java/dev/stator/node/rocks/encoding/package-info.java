/** The column families, and the bytes of their keys and index entries. It knows nothing about threads or files. */
@org.jspecify.annotations.NullMarked
package dev.stator.node.rocks.encoding;
