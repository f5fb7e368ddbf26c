package dev.stator.node.antientropy;

import dev.stator.node.message.Feature;
import dev.stator.node.port.Network;
import dev.stator.node.record.TombstoneHorizon;
import dev.stator.node.version.AgeLimits;
import dev.stator.node.version.KeyState;
import dev.stator.node.view.ClusterView;
import dev.stator.ring.DiskId;
import dev.stator.ring.Key;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import org.jspecify.annotations.Nullable;

/**
 * Chooses whether an expired value is old after an hour or after a day (PROTOCOL rule 46). An old record leaves the
 * Merkle tree, so all owners of a key must choose alike. They take the hour if the store has no links, and each of them
 * is in reach and has a release that does the same. An owner that is out of reach may return with an older release.
 *
 * <p>Other members do not count: a node knows only its contacts' releases, so owners would choose differently.
 */
@ForReleasesWithout(Addition.EARLY_PURGES)
final class PurgeAges {
    private final TombstoneHorizon horizon;
    private final LinkedOwners linked;
    private final Network network;
    private @Nullable ClusterView view;

    PurgeAges(TombstoneHorizon horizon, LinkedOwners linked, Network network) {
        this.horizon = horizon;
        this.linked = linked;
        this.network = network;
    }

    void viewChanged(ClusterView next) {
        view = next;
    }

    boolean isOld(Key key, KeyState state) {
        return state.isOld(limits(key, state));
    }

    AgeLimits limits(Key key, KeyState state) {
        AgeLimits early = horizon.earlyLimits();
        return !state.isOld(early) || doAllPurgeEarly(key) ? early : horizon.limits();
    }

    /** Is the state old only by the early limits, which the release of this peer does not have? */
    boolean isTooEarlyFor(DiskId peer, KeyState state) {
        return linked.linkSet() == 0
                && state.isOld(horizon.earlyLimits())
                && !state.isOld(horizon.limits())
                && isOlder(peer);
    }

    private boolean doAllPurgeEarly(Key key) {
        ClusterView now = view;
        return now != null
                && linked.linkSet() == 0
                && now.placementOf(key).writers().stream().allMatch(owner -> now.isReachable(owner) && !isOlder(owner));
    }

    private boolean isOlder(DiskId node) {
        return network.nodesWithout(Feature.EARLY_PURGES).contains(node);
    }
}
