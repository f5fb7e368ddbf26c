package dev.stator.e2e;

import dev.stator.client.WriteResult;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Records all writes to one key, and checks that reads return what these writes promise. It knows only what users know:
 * values, and the contexts that cover them. Any thread may call it; times are those of {@link System#nanoTime}.
 *
 * <ol>
 *   <li>A read returns no value that was never written, and none whose write was reported as not applied (G7).
 *   <li>An acknowledged write is <i>accounted for</i>: a read returns it, or another write that may have seen it is
 *       accounted for. A delete always counts as accounted for. A write may have seen another one if its context covers
 *       that one, or if it has no context and ended after the other began. During faults this is checked for writes
 *       that owners acknowledged, and in the end for all writes (G2, G3, Survival).
 *   <li>A read returns no value that the context of an acknowledged write covers (G4, G5), unless that value was sent
 *       twice.
 * </ol>
 *
 * Once a later acknowledged write has surely seen a write, the history drops the earlier one: it is accounted for
 * whenever the later one is. So the history stays small.
 */
final class KeyHistory {
    /**
     * No attempt at a write is decided later than this after its client has stopped waiting: the time that two nodes
     * may go without a sign of the client (PROTOCOL rule 8).
     */
    private static final long UNSEEN_NANOS = 200_000_000L;

    /**
     * A node that gets no answer for a second forwards a write again. Then the write was sent twice, and its client
     * does not know.
     */
    private static final long FORWARDED_AGAIN_NANOS = 900_000_000L;

    /** The outcome of a write. */
    private enum End {
        OPEN,
        ACKNOWLEDGED,
        UNKNOWN,
        NOT_DONE
    }

    /** One write; {@code seen} holds the values that its context covers, and is null without a context. */
    static final class Write {
        private final String value;
        private final boolean isDelete;
        private final boolean isPlain;
        private final Set<String> seen;
        private final long begun;
        private End end = End.OPEN;
        private long over = Long.MAX_VALUE; // the write replaces none that begins after this time
        private boolean byOwners;
        private boolean isTwice;

        private Write(String value, boolean isDelete, boolean isPlain, Set<String> seen, long begun) {
            this.value = value;
            this.isDelete = isDelete;
            this.isPlain = isPlain;
            this.seen = seen;
            this.begun = begun;
        }

        private boolean maySee(Write other) {
            return seen.contains(other.value) || isPlain && other.begun < over;
        }

        private boolean hasSeen(Write other) {
            return seen.contains(other.value) || isPlain && other.over < begun;
        }

        @Override
        public String toString() {
            return (isDelete ? "delete " : "put ") + value + (isPlain ? "" : " seen=" + seen) + " " + end
                    + (byOwners ? " by owners" : "") + (isTwice ? " sent twice" : "");
        }
    }

    private final String key;
    private final Map<String, Write> all = new HashMap<>();
    private final Set<Write> open = new LinkedHashSet<>(); // acknowledged writes that no later one surely replaced
    private final Deque<Write> mayReplace = new ArrayDeque<>(); // writes that may have seen an open one
    private final Map<String, Write> replaced = new HashMap<>(); // values, and the writes that replaced them
    private final Set<String> everRead = new HashSet<>();

    KeyHistory(String key) {
        this.key = key;
    }

    /** Begins a write without a context. */
    synchronized Write plain(String value, boolean isDelete, long now) {
        return begin(new Write(value, isDelete, true, Set.of(), now));
    }

    /** Begins a write whose context covers these values. */
    synchronized Write withContext(String value, boolean isDelete, Set<String> seen, long now) {
        return begin(new Write(value, isDelete, false, Set.copyOf(seen), now));
    }

    private Write begin(Write write) {
        all.put(write.value, write);
        mayReplace.add(write);
        return write;
    }

    /**
     * Returns whether a write that took this long may have been applied twice. Then its value may return beside the one
     * that replaced it.
     */
    static boolean isPerhapsTwice(WriteResult.Written written, long nanos) {
        return written.attempts() > 1 || nanos > FORWARDED_AGAIN_NANOS;
    }

    synchronized void ended(Write write, WriteResult result, long now) {
        if (result instanceof WriteResult.Written written) {
            boolean didNothing = written.copies().isEmpty(); // a delete of a key that never existed
            write.end = didNothing ? End.NOT_DONE : End.ACKNOWLEDGED;
            write.isTwice = isPerhapsTwice(written, now - write.begun);
            write.over = write.isTwice ? now + UNSEEN_NANOS : now;
            if (!didNothing) {
                write.byOwners = isByOwners(written);
                acknowledged(write, now);
            }
        } else if (result instanceof WriteResult.Unknown) {
            write.end = End.UNKNOWN;
            write.over = now + UNSEEN_NANOS;
        } else {
            write.end = End.NOT_DONE;
        }
        if (write.end == End.NOT_DONE) {
            mayReplace.remove(write);
        }
    }

    /** Returns whether W owners hold the write, so that every read finds it. Otherwise hints count among its copies. */
    static boolean isByOwners(WriteResult.Written written) {
        return number(written.copies(), "owners=") >= number(written.copies(), "required=");
    }

    private static int number(String copies, String field) {
        for (String part : copies.split("; ", -1)) {
            if (part.startsWith(field)) {
                return Integer.parseInt(part.substring(field.length()));
            }
        }
        throw new IllegalArgumentException("no " + field + " in '" + copies + "'");
    }

    private void acknowledged(Write write, long now) {
        open.removeIf(write::hasSeen);
        if (!write.isDelete) {
            open.add(write);
        }
        for (String seen : write.seen) {
            replaced.put(seen, write);
        }
        long oldest = now;
        for (Write other : mayReplace) {
            boolean isAskedFor = other.end == End.OPEN || open.contains(other);
            oldest = isAskedFor ? Math.min(oldest, other.begun) : oldest;
        }
        long needed = oldest;
        mayReplace.removeIf(other -> other.over < needed);
    }

    /**
     * Returns what is wrong with an answer; empty if all is well.
     *
     * @param values all versions that were read
     * @param begun when the read began
     * @param isQuiet whether all faults are over and all hints are delivered
     */
    synchronized List<String> wrong(Collection<String> values, long begun, boolean isQuiet) {
        List<String> wrong = new ArrayList<>();
        for (String value : values) {
            everRead.add(value);
            Write write = all.get(value);
            Write by = replaced.get(value);
            if (write == null || write.isDelete) {
                wrong.add(key + ": nobody wrote " + value);
            } else if (by != null && mustBeKnown(by, begun, isQuiet) && !mayComeBack(write)) {
                wrong.add(key + ": " + write + " is back, which was replaced by " + by + "; read " + values
                        + "; others: " + mayReplace);
            }
        }
        Set<Write> accounted = accounted(values);
        for (Write write : open) {
            if (mustBeKnown(write, begun, isQuiet) && !accounted.contains(write)) {
                wrong.add(key + ": " + write + " is lost; read " + values + "; others: " + mayReplace);
            }
        }
        return wrong;
    }

    private static boolean mustBeKnown(Write acknowledged, long begun, boolean isQuiet) {
        return isQuiet || acknowledged.byOwners && acknowledged.over < begun;
    }

    private static boolean mayComeBack(Write write) {
        return write.isTwice || write.end == End.UNKNOWN;
    }

    private Set<Write> accounted(Collection<String> values) {
        Deque<Write> next = new ArrayDeque<>();
        for (Write write : mayReplace) {
            if (write.isDelete || values.contains(write.value)) {
                next.add(write);
            }
        }
        Set<Write> accounted = new HashSet<>(next);
        while (!next.isEmpty()) {
            Write write = next.remove();
            for (Write other : mayReplace) {
                if (!accounted.contains(other) && write.maySee(other)) {
                    accounted.add(other);
                    next.add(other);
                }
            }
        }
        return accounted;
    }

    /** Returns writes that were reported as not applied and yet were read. Call it at the end. */
    synchronized List<String> falseRefusals() {
        List<String> wrong = new ArrayList<>();
        for (String value : everRead) {
            Write write = all.get(value);
            if (write != null && write.end == End.NOT_DONE) {
                wrong.add(key + ": read though it was reported as not applied: " + write);
            }
        }
        return wrong;
    }
}
