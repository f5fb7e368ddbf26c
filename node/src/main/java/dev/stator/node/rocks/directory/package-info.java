/** The files of a node beside its database, and the checks that none is lost. It knows nothing about records. */
@org.jspecify.annotations.NullMarked
package dev.stator.node.rocks.directory;
