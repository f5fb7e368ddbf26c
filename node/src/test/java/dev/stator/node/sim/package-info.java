/**
 * The simulator (docs/internals/TESTING.md) runs whole clusters of the real kernel on simulated clocks, disks and
 * networks, in virtual time. One seed decides all chance, so each failure can be replayed.
 *
 * <ul>
 *   <li>{@link dev.stator.node.sim.Simulation} runs one seed: chaos, a pause, a read of each key, and the final checks.
 *       {@link dev.stator.node.sim.Swarm} has the parameters that a seed draws. {@link dev.stator.node.sim.Scheduler}
 *       is the virtual time. {@link dev.stator.node.sim.Chance} gives random numbers; each component draws from a
 *       stream of its own.
 *   <li>{@link dev.stator.node.sim.SimCluster} has the {@link dev.stator.node.sim.SimNode nodes} and the {@link
 *       dev.stator.node.sim.SimNetwork}. A node has a {@link dev.stator.node.sim.SimDisk} and a {@link
 *       dev.stator.node.sim.SimClock}, which survive crashes, and a kernel, which does not.
 *   <li>{@link dev.stator.node.sim.User}s send requests. {@link dev.stator.node.sim.History} passes all events to the
 *       {@link dev.stator.node.sim.Checker}s. These compare answers and disks with what users wrote ({@link
 *       dev.stator.node.sim.UserWrite}, {@link dev.stator.node.sim.VersionRegistry}).
 * </ul>
 *
 * <p><b>To add a fault</b>, add a value to a list in {@link dev.stator.node.sim.Faults}, and write its strike as a
 * static method. The strike acts on the cluster (a node's {@code restart}, {@code pause}, {@code disk().trouble()}; a
 * network's {@code link}, {@code cut}, {@code clog}), and schedules its own end; {@link
 * dev.stator.node.sim.SimCluster#heal} ends it, too. It must keep within the promises of the store, so that each
 * violation is a bug: at most W-1 disks may be lost.
 *
 * <p><b>To add a checker</b>, implement {@link dev.stator.node.sim.Checker} and add it in {@link
 * dev.stator.node.sim.Simulation}. Let it count its checks with {@link dev.stator.node.sim.History#count}, and write a
 * mutant that only this checker finds.
 *
 * <p><b>To add a port</b>, extend {@link dev.stator.node.sim.SimNode#start}. Data that survives a crash belongs into
 * {@link dev.stator.node.sim.SimDisk}. Messages need only their codec.
 */
@NullMarked
package dev.stator.node.sim;

import org.jspecify.annotations.NullMarked;
