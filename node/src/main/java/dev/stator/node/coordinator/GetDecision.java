package dev.stator.node.coordinator;

import dev.stator.node.version.AgeLimits;
import dev.stator.node.version.DottedSet;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Version;
import dev.stator.ring.DiskId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Collects owners' answers to one read until R of them have answered. It then knows the answer, and which owners need
 * repair (Dynamo §4.5). An error is no answer, and "not found" counts only from an owner (PROTOCOL rule 10). Pure.
 */
final class GetDecision {
    private final int required;
    private final Map<DiskId, KeyState> answers = new LinkedHashMap<>();
    private KeyState merged = KeyState.EMPTY;

    /** @param required R */
    GetDecision(int required) {
        this.required = required;
    }

    /** Repeated answers of one owner count once. */
    void add(DiskId owner, KeyState state) {
        answers.put(owner, state);
        merged = merged.merge(state);
    }

    /** Adds a hint's state. It is part of the result, but never counts towards R (PROTOCOL rule 10). */
    void addUncounted(KeyState state) {
        merged = merged.merge(state);
    }

    /** Would the result still have all its bytes after a merge of this metadata? */
    boolean hasBytesOf(KeyState metadata) {
        return merged.merge(metadata).isWhole();
    }

    boolean isEnough() {
        return answers.size() >= required;
    }

    int answers() {
        return answers.size();
    }

    Set<DiskId> owners() {
        return answers.keySet();
    }

    KeyState merged() {
        return merged;
    }

    /** The merged state, with the bytes that the owner lacks. */
    record Repair(DiskId owner, KeyState state) {}

    /**
     * The owners that answered less than is known now, each named once with what it lacks. An owner without the key may
     * have purged it if all that is known is old: that is not sent back (PROTOCOL rule 14).
     */
    List<Repair> repairs(AgeLimits limits) {
        List<Repair> repairs = new ArrayList<>();
        answers.replaceAll((owner, state) -> {
            if (!isBehind(state) || state.isAbsent() && merged.isOld(limits)) {
                return state;
            }
            repairs.add(new Repair(owner, without(merged, state.known())));
            return merged;
        });
        return repairs;
    }

    /** An owner that only lacks remembered writes is behind if it shows an attempt that these hide. */
    private boolean isBehind(KeyState state) {
        return state != merged
                && !(state.known().equals(merged.known())
                        && state.live().equals(merged.live())
                        && shownBy(state) == shownBy(merged));
    }

    private static int shownBy(KeyState state) {
        return state.withoutReplacedAttempts().live().size();
    }

    private static KeyState without(KeyState whole, DottedSet had) {
        List<Version> versions = new ArrayList<>(whole.live().size());
        for (Version version : whole.live()) {
            versions.add(
                    had.contains(version.dot())
                            ? new Version(version.dot(), version.sibling().withoutBytes())
                            : version);
        }
        return new KeyState(whole.known(), versions, whole.recent());
    }
}
