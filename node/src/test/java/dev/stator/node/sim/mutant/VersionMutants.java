package dev.stator.node.sim.mutant;

import static dev.stator.testkit.mutant.Mutant.breaking;

import dev.stator.testkit.mutant.Mutant;
import java.util.List;

/** Versions and contexts: PROTOCOL §1. */
final class VersionMutants {
    private static final String REMEMBERED = "recentWith(KnownWrites.of(context.writes()), replaced));";

    static final List<Mutant> ALL = List.of(
            breaking("§1: the ack's context is ctx and the new dot", "ack returns server clock")
                    .foundBy(1)
                    .in("version/KeyState", "context.acknowledging(made));", "CausalContext.of(next));"),
            breaking("rule 5: a delta keeps its cloud", "delta into vv")
                    .foundBy(9)
                    .in("version/DottedSet", "if (dot == compactUpTo + 1 && kept == 0) {", "if (dot > compactUpTo) {"),
            breaking("rule 6: trimming only shrinks what is claimed", "trimmed cloud claims what is below it")
                    .foundBy(1)
                    .in("version/CausalContext", "ACK_CLOUD_MAX = 16", "ACK_CLOUD_MAX = 1")
                    .in(
                            "version/DottedSet",
                            "if (entry.upTo() > 0 || count > 0) {",
                            "if (count < entry.cloud().length) {"
                                    + " next.add(Entry.of(entry.actor(), entry.highest(), new long[0]));"
                                    + " } else if (entry.upTo() > 0 || count > 0) {"),
            breaking("§1: a put adds the writes of its context to recent", "recent without contexts' writes")
                    .foundBy(2)
                    .in("version/KeyState", REMEMBERED, "recentWith(KnownWrites.NONE, replaced));"),
            breaking("§1: recent is the union on merge", "recent of one side only")
                    .foundBy(2)
                    .in(
                            "version/KeyState",
                            "= recentWith(other.recent, replaced);",
                            "= recentWith(KnownWrites.NONE, replaced);"),
            breaking("rule 12: a context that covers one dot of a write covers all", "only the covered dot goes")
                    .foundBy(4)
                    .in("version/KeyState", "further.add(version.dot());", "further.clear();"),
            breaking("rule 12: a replaced write is hidden under all its dots", "stalled attempt is shown")
                    .foundBy(228)
                    .among("QUIET_KEYS")
                    .in("version/KeyState", "withoutReplacedAttempts().expiredBy(now);", "expiredBy(now);"),
            breaking("§1: merge keeps what the other does not know", "merge keeps the larger dot only")
                    .foundBy(1)
                    .in(
                            "version/KeyState",
                            "boolean stays = other.keepIfUnknown(live.get(i++), merged, replaced);",
                            "i++; boolean stays = other.live.isEmpty()"
                                    + " && other.keepIfUnknown(live.get(i - 1), merged, replaced);"),
            breaking("§1: what is known and not live was replaced", "merge keeps what the other has replaced")
                    .foundBy(1)
                    .in("version/KeyState", "if (!isReplaced) {", "if (!isReplaced || replaced.isEmpty()) {"),
            breaking("rule 12: the identity is of writeId and content", "writeId without content")
                    .foundBy(2)
                    .in(
                            "message/ClientWrite",
                            "WriteIdentity.of(writeId, kindOf(operation), hash, type)",
                            "WriteIdentity.of(writeId, kindOf(operation), 0, type)"),
            breaking("rule 21: users see a tombstone from the moment on", "expired value is shown")
                    .foundBy(136)
                    .in("version/KeyState", "if (version.sibling().expires() <= now) {", "if (now < 0) {"));

    private VersionMutants() {}
}
