package dev.stator.operator.plan.model;

import dev.stator.ring.DiskId;
import dev.stator.ring.RingEpoch;
import dev.stator.ring.change.DiskReport;
import dev.stator.ring.change.TransferRate;
import dev.stator.ring.link.LinkReport;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The report of a node on its admin port. A node that does not answer has no report, and a part that is missing in the
 * answer is empty.
 *
 * @param epoch of the ring that the node holds; 0 if it holds none
 * @param ringHash of that ring; an empty text if there is none
 * @param commit of its build; an empty text for b46ec85 and earlier releases
 * @param hintedBytes the size of its hints for other nodes
 * @param holdsNeededHints whether an acknowledged write may rest on one of them
 * @param treePairsDue the comparisons with other owners that it still has to make
 * @param replicaBytes about how many bytes a partition takes that it owns; nodes of the first version do not report it
 * @param transferRate how fast replicas are copied to it
 * @param quarantine the reason why it serves nothing, if its disk is damaged or went back in time (PROTOCOL rule 20)
 * @param unreachable the members that it cannot reach
 * @param diskReport its progress with changes of the ring; nodes of the first version do not report it
 * @param links its links to other stores; empty if its release knows no links
 */
@ForReleasesWithout({Addition.LISTS_AND_MOVES, Addition.BRIEF_STATUS})
public record NodeReport(
        DiskId diskId,
        String clusterId,
        RingEpoch epoch,
        String ringHash,
        String version,
        String commit,
        OptionalLong hintedBytes,
        boolean holdsNeededHints,
        OptionalLong treePairsDue,
        OptionalLong replicaBytes,
        TransferRate transferRate,
        Optional<String> quarantine,
        Set<DiskId> unreachable,
        Optional<DiskReport> diskReport,
        Optional<List<LinkReport>> links) {

    /** Whether the node runs the first version, which neither moves replicas nor reports its progress. */
    public boolean isOfFirstVersion() {
        return diskReport.isEmpty();
    }
}
