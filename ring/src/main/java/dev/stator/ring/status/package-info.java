/**
 * The page {@code /status} of a node, which the node writes and the operator and the command read. The names of the
 * fields here are those in the JSON. This package knows no JSON library: each module brings its own. Releases read each
 * other's fields, so a field is never renamed, and a new one is optional.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.ring.status;
