/**
 * Decides how a running store gets from one ring to another: when it grows or shrinks, when weights change, and when a
 * lost disk is replaced (PROTOCOL §3).
 *
 * <p>{@link dev.stator.ring.change.RingChange#next} decides the next ring from the ring as it is, the {@link
 * dev.stator.ring.change.Target} and what the nodes {@link dev.stator.ring.change.DiskReport report}. It keeps
 * nothing between two calls, so a driver may fail at any point, and another may continue.
 *
 * <p>A driver, be it the operator or the supervisor of a local cluster, repeats this:
 *
 * <ol>
 *   <li>Read the recorded ring. Where there is none, the first one comes from {@link
 *       dev.stator.ring.plan.PlacementPlanner}. Where nodes hold a newer one, that is recorded first.
 *   <li>Ask every member and every wanted node for its status. A late, broken or incomplete answer is no report.
 *   <li>Call {@code next}.
 *   <li>On {@code Publish}: record the ring, and then send it to all nodes, new ones included. Their answers are the
 *       next reports. If the ring cannot be recorded, no node may get it: begin again.
 *   <li>On {@code Hold}: show the obstacles and the progress, send the recorded ring to nodes that have an older one,
 *       and repeat soon.
 *   <li>On {@code Done}: repeat when the target changes or a node reports another disk ID.
 * </ol>
 *
 * <p>Duties of a driver:
 *
 * <ul>
 *   <li>A wanted node starts before it joins, since the node itself creates its disk ID. It serves no requests until it
 *       is a member.
 *   <li>A node that is no longer wanted runs on until its member has LEFT. Then it may be stopped: one node at a time,
 *       and only if the newest recorded ring still says LEFT. Its disk may be deleted only after that.
 *   <li>{@code silent} needs a clock: the time since each node's last answer. A new driver starts to count from zero,
 *       which only delays a change.
 *   <li>{@code lost} needs proof: process and disk are gone. {@code forced} comes from a person and is shown as a
 *       warning, since partitions without another owner start empty.
 *   <li>The largest {@link dev.stator.ring.change.Progress#left} since the last {@code Done} is kept, to say how much
 *       has moved.
 * </ul>
 *
 * <p>This package knows nothing of time, of how reports are fetched, or of how a ring is recorded and published.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.ring.change;
