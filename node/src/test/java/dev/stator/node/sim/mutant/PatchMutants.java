package dev.stator.node.sim.mutant;

import static dev.stator.testkit.mutant.Mutant.breaking;

import dev.stator.testkit.mutant.Mutant;
import java.util.List;

/** Objects and patches: PROTOCOL §7. {@code NestedPatchStoriesTest} guards the races of rule 41 that seeds miss. */
final class PatchMutants {
    static final List<Mutant> ALL = List.of(
            breaking("rule 37: a patch merges what the asked owners know", "patch starts from the own record")
                    .among("PATCHES")
                    .foundBy(31)
                    .in(
                            "coordinator/PatchDecision",
                            "new FieldChange.Knowledge(renewed,",
                            "new FieldChange.Knowledge(own,"),
            breaking("rule 37: a patch replaces only the fields that it names", "patch replaces its whole predecessor")
                    .among("PATCHES")
                    .foundBy(16)
                    .in(
                            "version/FieldChange",
                            "new FieldChange(knowledge.state().without(replaced), CausalContext.EMPTY, added);",
                            "new FieldChange(knowledge.state(),"
                                    + " new CausalContext(DottedSet.ofDots(replaced), List.of()), added);"),
            breaking("rule 38: concurrent objects of a field are joined", "patch's latest object alone is shown")
                    .among("PATCHES")
                    .foundBy(312)
                    .in("version/FieldObject", "versions.size() == 1 || !isObject(first)", "versions.size() > 0"),
            breaking("rule 39: a tombstone hides all attempts of a field", "patch's other attempt is shown")
                    .among("PATCHES")
                    .foundBy(559)
                    .in("version/FieldObject", "if (outdated.get(write) != FieldRole.REMOVED) {", "if (true) {"),
            breaking("rule 39: a delete hides all attempts of a field", "patch's other attempt outlasts a delete")
                    .among("PATCHES")
                    .foundBy(2496)
                    .in(
                            "version/FieldChange",
                            "tombstone(FieldRole.REMOVED, old)",
                            "tombstone(FieldRole.REPLACED, old)"),
            breaking("rule 39: a tombstone stays until all owners hold it", "patch drops tombstones unasked")
                    .among("PATCHES")
                    .foundBy(559)
                    .in("coordinator/PatchDecision", "asked.ofAllOwners(own)", "List.of(own)"),
            breaking("rule 38: a retry returns no later ETag", "patch returns the current ETag")
                    .among("PATCHES")
                    .foundBy(16)
                    .in("coordinator/DecidedWrite", "values.size() == 1 && isKnownToClient(now)", "values.size() == 1"),
            breaking("rule 41: a slow first owner is awaited", "patch passes a slow owner over")
                    .among("in turn")
                    .foundBy(73)
                    .in(
                            "coordinator/NestedPatchOperation",
                            "context.route(write.key()).view().isReachable(owner)",
                            "!passedOver.add(owner)"),
            breaking("rule 41: a freed disk takes its turn later", "patch is applied as soon as a disk has space")
                    .among("freed-disks")
                    .foundBy(807)
                    .in("coordinator/WriteScope", "NEWS_OF_SPACE_MILLIS = 500", "NEWS_OF_SPACE_MILLIS = 0")
                    .in("membership/Membership", "isFreed && index", "false && index"));

    private PatchMutants() {}
}
