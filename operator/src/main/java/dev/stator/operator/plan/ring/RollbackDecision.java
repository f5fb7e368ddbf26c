package dev.stator.operator.plan.ring;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.NodePod;
import dev.stator.operator.plan.model.NodeReport;
import dev.stator.operator.plan.model.Observed;
import dev.stator.operator.plan.model.Reason;
import dev.stator.ring.DiskId;
import dev.stator.ring.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Decides which quarantined nodes go on with what their disks have (PROTOCOL rule 20), by the annotation {@value
 * #ANNOTATION} of a person:
 *
 * <ol>
 *   <li>Names of nodes and disk IDs in its value mean these disks. Any other value means all. A value that looks
 *       like a name and belongs to no disk is a mistake, and must not mean all: the operator refuses it.
 *   <li>Disks that are meant and report that they are quarantined accept at once. Then the operator removes the
 *       annotation: it is about the quarantine that the person saw, and no later one. Disks that have not reported are
 *       passed over, and an event names them.
 *   <li>If none of them is quarantined, the annotation waits for those that have not reported. If all have, the
 *       operator refuses it.
 * </ol>
 */
public sealed interface RollbackDecision {
    /** The annotation on the resource. */
    String ANNOTATION = "stator.dev/accept-rollback";

    /** Commas or blanks separate the parts of a list. */
    Pattern SEPARATOR = Pattern.compile("[,\\s]+");

    /** The name of a node of any store, or any disk ID. */
    Pattern NAME = Pattern.compile("[a-z][a-z0-9-]*-[a-z][a-z0-9]*-[0-9]+|[0-9a-f]{32}");

    /** The resource has no such annotation. */
    record None() implements RollbackDecision {}

    /**
     * These disks accept, and then the annotation is removed.
     *
     * @param disks by the name of the node that reports it
     * @param passedOver other disks that the annotation means, each with the reason why it does not accept
     */
    record Accept(SortedMap<String, DiskId> disks, List<String> passedOver) implements RollbackDecision {}

    /** Some nodes have not reported yet. */
    record Wait(Hold hold) implements RollbackDecision {}

    /** The annotation means no quarantined node, and is removed. */
    record Refuse(String why) implements RollbackDecision {}

    static RollbackDecision decide(KeyValueStore store, Observed seen) {
        Map<String, String> annotations = store.getMetadata().getAnnotations();
        if (annotations == null || !annotations.containsKey(ANNOTATION)) {
            return new None();
        }
        SortedMap<String, Optional<DiskId>> nodes = nodes(seen);
        List<String> meant = new ArrayList<>();
        List<String> nobodys = new ArrayList<>();
        for (String name : SEPARATOR.split(String.valueOf(annotations.get(ANNOTATION)), -1)) {
            Optional<String> node = nodes.entrySet().stream()
                    .filter(known -> known.getKey().equals(name)
                            || known.getValue()
                                    .filter(id -> id.toString().equals(name))
                                    .isPresent())
                    .map(Map.Entry::getKey)
                    .findFirst();
            node.ifPresent(meant::add);
            if (node.isEmpty() && NAME.matcher(name).matches()) {
                nobodys.add(name);
            }
        }
        if (!nobodys.isEmpty()) {
            return new Refuse("no node has the name or disk ID " + String.join(", ", nobodys) + "; the nodes are "
                    + String.join(", ", nodes.keySet()));
        }
        return meant.isEmpty() ? about(List.copyOf(nodes.keySet()), false, seen) : about(meant, true, seen);
    }

    /** Returns all nodes by name, missing ones included, with the disk ID that each has or should have. */
    private static SortedMap<String, Optional<DiskId>> nodes(Observed seen) {
        SortedMap<String, Optional<DiskId>> nodes = new TreeMap<>();
        seen.pods().keySet().forEach(name -> nodes.put(name, Optional.empty()));
        seen.knownRing()
                .ifPresent(ring -> ring.members().values().stream()
                        .filter(member -> member.state() != Member.State.LEFT)
                        .forEach(member -> nodes.put(member.name(), Optional.of(member.id()))));
        seen.reports().forEach((name, report) -> nodes.put(name, Optional.of(report.diskId())));
        return nodes;
    }

    private static RollbackDecision about(List<String> meant, boolean areNamed, Observed seen) {
        SortedMap<String, DiskId> quarantine = new TreeMap<>();
        List<String> sound = new ArrayList<>();
        List<String> unheard = new ArrayList<>();
        for (String name : meant) {
            NodeReport report = seen.reports().get(name);
            NodePod pod = seen.pods().get(name);
            if (report != null && report.quarantine().isPresent()) {
                quarantine.put(name, report.diskId());
            } else if (report != null && pod != null && pod.isReady()) {
                sound.add(name + " is not quarantined");
            } else { // away, or still asking the others what they remember of it
                unheard.add(name + " has not reported whether it is quarantined");
            }
        }
        if (!quarantine.isEmpty()) {
            List<String> passedOver = new ArrayList<>(unheard);
            passedOver.addAll(areNamed ? sound : List.of());
            return new Accept(quarantine, passedOver);
        }
        return unheard.isEmpty()
                ? new Refuse("nothing to accept: " + String.join(", ", sound))
                : new Wait(Hold.waiting(
                        Reason.RollbackNotDecided,
                        "the annotation " + ANNOTATION + " is pending: " + String.join(", ", unheard)));
    }
}
