package dev.stator.node.sim;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.ReadOutcome;
import dev.stator.node.sim.PatchAttempts.Attempt;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.DottedSet;
import dev.stator.node.version.Version;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks that no member of a nested object is erased (CONSISTENCY, "Nested objects"; PROTOCOL rule 38). A get that
 * knows a patch shows the members that the patch has set, unless it also knows one of these writes:
 *
 * <ol>
 *   <li>a patch that removes that member;
 *   <li>a removal of the whole field, or a delete, that has seen the patch or a write that builds on it.
 * </ol>
 *
 * A {@link Shopper} sets each member once, so the name of a member tells its patch.
 */
final class NestedMembers implements Checker {
    /** A member that one attempt has set. */
    private static final class Member {
        final Attempt patch;
        final JsonPointer pointer;
        /** The write that explained its absence last. Most later gets know that one too. */
        @Nullable
        Attempt removal;

        Member(Attempt patch, String pointer) {
            this.patch = patch;
            this.pointer = JsonPointer.compile(pointer);
        }
    }

    private final History history;
    private final PatchAttempts attempts;
    private final Purges purges;
    private final Map<Key, List<Member>> members = new HashMap<>();

    NestedMembers(History history, PatchAttempts attempts, Purges purges) {
        this.history = history;
        this.attempts = attempts;
        this.purges = purges;
        attempts.whenDecided((attempt, before) -> register(attempt, attempt.body(), ""));
    }

    private void register(Attempt patch, JsonNode node, String pointer) {
        if (node.isNumber() && pointer.lastIndexOf('/') > 0) {
            members.computeIfAbsent(patch.key(), _ -> new ArrayList<>()).add(new Member(patch, pointer));
        }
        node.forEachEntry((name, value) -> register(patch, value, pointer + "/" + name));
    }

    @Override
    public void onEnd(Operation get) {
        if (!(get.read() instanceof ReadOutcome.Answer answer)) {
            return;
        }
        List<Version> values = answer.state().values();
        JsonNode shown = values.isEmpty()
                ? MissingNode.getInstance()
                : PatchAttempts.parsed(values.get(0).sibling().bytes());
        DottedSet read = answer.state().known();
        DottedSet known = read.union(purges.purged(get.key()));
        for (Member member : members.getOrDefault(get.key(), List.of())) {
            if (shown.at(member.pointer).isNumber()) {
                history.count("checked a nested member");
            } else if (read.contains(member.patch.dot()) && !isRemoved(member, known)) {
                history.violated(
                        "no member is erased",
                        get + " shows " + shown + " without " + member.pointer + " of " + member.patch);
            }
        }
    }

    private boolean isRemoved(Member member, DottedSet known) {
        if (member.removal != null && known.contains(member.removal.dot())) {
            return true;
        }
        String field = member.pointer.getMatchingProperty();
        List<Attempt> all = attempts.of(member.patch.key());
        List<Attempt> builtOnIt = all.stream()
                .filter(one -> one.body().has(field) && one.state().known().contains(member.patch.dot()))
                .toList();
        member.removal = all.stream()
                .filter(one -> known.contains(one.dot()))
                .filter(one -> one.body().at(member.pointer).isNull() || one.removes(field) && hasSeen(one, builtOnIt))
                .findFirst()
                .orElse(null);
        return member.removal != null;
    }

    private static boolean hasSeen(Attempt removal, List<Attempt> patches) {
        ClientWrite request = removal.write().request();
        DottedSet seen = request.context()
                .map(CausalContext::dots)
                .orElse(removal.state().known());
        return patches.stream().anyMatch(patch -> VersionRegistry.knows(seen, patch.write()));
    }
}
