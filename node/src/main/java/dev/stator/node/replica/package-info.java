/** The owner's side of a get or put: serves coordinators from this node's records. It knows nothing of quorums. */
@org.jspecify.annotations.NullMarked
package dev.stator.node.replica;
