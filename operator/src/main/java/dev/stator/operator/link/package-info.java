/**
 * The operator's decisions about links to other stores: {@link dev.stator.operator.link.LinkPlan} decides which stores
 * are linked, {@link dev.stator.operator.link.LinkState} is the record of that, and {@link
 * dev.stator.operator.link.LinkStatus} composes the status and the events.
 *
 * <p>Like {@link dev.stator.operator.plan}, this package knows neither the Kubernetes API nor sockets nor clocks. No
 * decision about the ring, pods or volumes depends on it.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.operator.link;
