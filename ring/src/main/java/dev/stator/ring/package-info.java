/**
 * The model that node, operator, client and command share: keys and partitions, members and weights, the {@link
 * dev.stator.ring.RingState ring}, and preference lists. {@link dev.stator.ring.plan} plans placements, {@link
 * dev.stator.ring.change} leads from one ring to the next, and {@link dev.stator.ring.link} describes links between
 * stores.
 *
 * <p>All code here is pure: it knows nothing of time, files, sockets, threads or JSON.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.ring;
