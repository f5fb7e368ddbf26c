/**
 * Dotted version vectors (PROTOCOL §1): a {@code Dot} names a version, a {@code KeyState} holds the versions of a key
 * and merges them, and a {@code CausalContext} is what a client has seen. {@code FieldChange} and {@code FieldObject}
 * use these versions as the fields of an object (§7). All are pure values, which know no clock, no replica and no
 * quorum.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.node.version;
