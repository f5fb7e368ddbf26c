/**
 * The placement planner: which nodes own which partitions.
 *
 * <p>The promises of a plan, and the classes that keep them:
 *
 * <ol type="a">
 *   <li>The N owners of a partition are on distinct hosts in distinct zones; with fewer than N zones, as evenly spread
 *       as can be: {@link dev.stator.ring.plan.ZoneLimits}. {@link dev.stator.ring.plan.Cluster} says what holds with
 *       fewer than N hosts.
 *   <li>Every node holds its quota, rounded down or up. The quota is its weighted share, as far as (a) allows it:
 *       {@link dev.stator.ring.plan.Quotas}, {@link dev.stator.ring.plan.Rounding}.
 *   <li>No plan that keeps (a) and (b) moves fewer replicas: {@link dev.stator.ring.plan.PlacementPlanner}, {@link
 *       dev.stator.ring.plan.DirectAssignment}, {@link dev.stator.ring.plan.RepairPaths}.
 *   <li>Nodes coordinate requests in proportion to their weights: {@link dev.stator.ring.plan.FirstOwners}.
 *   <li>Equal requests give equal plans: hashes replace random numbers.
 * </ol>
 *
 * <p>Planning is a flow of N·Q replicas:
 *
 * <pre>
 *   partition 0 ──┐             ┌── node a   quota 341 or 342
 *   partition 1 ──┼── zone x ───┼── node b   quota 682 or 683
 *       ...       │             └── ...
 *   partition Q ──┴── zone y ─────── ...
 *
 *   N out of each; from a partition into a zone, the zone's least to its most; from there into a host, one.
 * </pre>
 *
 * <p>A replica that stays costs nothing, any other costs one move, and the cheapest flow is the plan. A textbook solver
 * would need an edge per partition and node, a thousand million of them at full size. This planner stores no edges,
 * since all edges from a partition into one zone are alike. Read {@link dev.stator.ring.plan.PlacementPlanner} first,
 * which lists the steps in order, then {@link dev.stator.ring.plan.Draft}, on which they all work.
 *
 * <p>This package knows nothing of time, or of how a running store gets to a planned table.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.ring.plan;
