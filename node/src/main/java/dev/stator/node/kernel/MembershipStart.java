package dev.stator.node.kernel;

import dev.stator.node.membership.MembershipSettings;
import dev.stator.node.message.Generation;
import dev.stator.node.port.BootCounter;
import dev.stator.node.rollback.DiskHistory;
import dev.stator.ring.Endpoint;

/**
 * What gossip begins with.
 *
 * @param generation the generation that begins, whose counter is durable already
 * @param endpoint where others reach this node
 * @param disk what is known of the disk's past
 */
public record MembershipStart(
        Generation generation,
        Endpoint endpoint,
        BootCounter bootCounter,
        DiskHistory disk,
        MembershipSettings settings) {
    public static MembershipStart of(
            Generation generation, Endpoint endpoint, BootCounter bootCounter, DiskHistory disk) {
        return new MembershipStart(generation, endpoint, bootCounter, disk, MembershipSettings.DEFAULTS);
    }
}
