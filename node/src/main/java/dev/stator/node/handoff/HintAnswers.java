package dev.stator.node.handoff;

import dev.stator.node.message.Reply;
import dev.stator.ring.DiskId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What the fallbacks of a partition have said about their hints, and which owners must answer after them (PROTOCOL rule
 * 36). A write that no hint shows is with W owners, or on silent fallbacks. So each silent fallback takes the answer of
 * one more owner. Pure.
 *
 * @param replies each a {@link Reply.State} or {@link Reply.Keys}
 * @param silent the fallbacks that are out of reach, have refused, or have not answered in time
 * @param witnesses the owners that had room for every write
 * @param overlap how many owners show each write that is with W owners: N-W+1, or R if that is less
 */
public record HintAnswers(Map<DiskId, Reply> replies, List<DiskId> silent, Set<DiskId> witnesses, int overlap) {
    /** For a partition whose owners had room. */
    public static final HintAnswers NOT_NEEDED = new HintAnswers(Map.of(), List.of(), Set.of(), 0);

    /** Is the usual quorum of owners enough? Otherwise all of them are asked. */
    public boolean isComplete() {
        return silent.isEmpty();
    }

    /** Do the answers of these owners leave no write hidden by a full disk? */
    public boolean isConclusiveWith(Collection<DiskId> owners) {
        return isComplete()
                || owners.size() >= ownersRequired()
                || owners.stream().filter(witnesses::contains).count() >= overlap;
    }

    /** How many owners must answer if they are no witnesses. There may not be so many. */
    public int ownersRequired() {
        return overlap + silent.size();
    }
}
