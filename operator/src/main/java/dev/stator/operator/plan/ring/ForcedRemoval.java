package dev.stator.operator.plan.ring;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.ring.DiskId;
import dev.stator.ring.Member;
import dev.stator.ring.RingState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The disks that a person removes by force with the annotation {@value #ANNOTATION}, since they will not come
 * back. Its value lists disk IDs, separated by commas or blanks. The operator removes the annotation once the ring
 * has removed the disks: it is about these disks and no later ones.
 *
 * @param isSaid whether the resource has the annotation
 * @param pending disks that the ring has not removed yet
 * @param unknown parts of the value that are no disk ID of this ring
 */
public record ForcedRemoval(boolean isSaid, Set<DiskId> pending, List<String> unknown) {
    /** The annotation on the resource. */
    public static final String ANNOTATION = "stator.dev/force-remove";

    public ForcedRemoval {
        pending = Set.copyOf(pending);
        unknown = List.copyOf(unknown);
    }

    public static ForcedRemoval of(KeyValueStore store, Optional<RingState> ring) {
        Map<String, String> annotations = store.getMetadata().getAnnotations();
        if (annotations == null || !annotations.containsKey(ANNOTATION) || ring.isEmpty()) {
            return new ForcedRemoval(false, Set.of(), List.of());
        }
        Set<DiskId> pending = new HashSet<>();
        List<String> unknown = new ArrayList<>();
        for (String name : RollbackDecision.SEPARATOR.split(String.valueOf(annotations.get(ANNOTATION)), -1)) {
            Optional<Member> member = ring.get().members().values().stream()
                    .filter(known -> known.id().toString().equals(name))
                    .findFirst();
            if (member.isEmpty()) {
                unknown.add(name);
            } else if (member.get().state() != Member.State.LEFT
                    && !ring.get().removed().contains(member.get().id())) {
                pending.add(member.get().id());
            }
        }
        return new ForcedRemoval(true, pending, unknown);
    }

    /** Whether only the annotation is left to be removed. */
    public boolean isDone() {
        return isSaid && pending.isEmpty();
    }
}
