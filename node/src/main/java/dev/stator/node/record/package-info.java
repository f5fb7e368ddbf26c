/**
 * The serialised read-modify-write of keys (PROTOCOL rules 1 to 4), on which coordinators and replicas build. Read
 * {@link dev.stator.node.record.Records} first. This package knows no other nodes, no quorums and no ring.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.node.record;
