/**
 * Runs a cluster of node processes on this machine, with a supervisor, certificates and a ring. This package does for a
 * local cluster what Kubernetes and the operator do for a store there, with the same planner.
 *
 * <p>Knows nothing of the command line: callers pass values in, and get progress and failures back as single lines.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.cli.local;
