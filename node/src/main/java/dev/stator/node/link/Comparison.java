package dev.stator.node.link;

import dev.stator.node.message.LinkReply;
import dev.stator.node.message.LinkRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the keys that a linked store lacks and that no queue remembers (PROTOCOL rule 26):
 *
 * <ol>
 *   <li>A partition is due when the link comes up, or when it may have a write that no node has queued. Routine passes
 *       follow, each after twice the pause: they find what the other store has lost.
 *   <li>The sums of each part are compared ({@link Arcs}). Each owner does so in an order of its own, so one of them
 *       sends a difference and the others find none.
 *   <li>Arcs that differ are compared again after {@value #SUSPICION_MILLIS} ms, since a write may be on its way.
 *   <li>{@link ArcScan} sends the keys of those that still differ. The other store's comparison brings the rest.
 * </ol>
 *
 * One loop.
 */
final class Comparison {
    private static final long SUSPICION_MILLIS = 2_000;
    private static final long PAUSE_MILLIS_MIN = 15_000;
    private static final long PAUSE_MILLIS_MAX = 900_000;
    private static final int RUNNING_MAX = 16;
    private static final long LOOK_MILLIS_BESIDE_USERS = 200;

    /** The time since which a routine pass is due: it adds nothing to the lag until it fails. */
    private static final long ROUTINE = Long.MAX_VALUE;

    /** @param suspects the arcs that differed at the first look; null for the first look */
    private record Look(int part, long since, @Nullable BitSet suspects, long notBefore) {}

    private final LinkContext context;
    private final Destination destination;
    private final KeySender sender;
    private final Map<Integer, Long> wanted = new TreeMap<>(); // partitions that the next tick makes due, since when
    private final Map<Integer, Long> due = new LinkedHashMap<>(); // parts, since when
    private final Deque<Look> suspicions = new ArrayDeque<>();
    private final List<Look> running = new ArrayList<>();
    private final Deque<Runnable> scans = new ArrayDeque<>(); // the first one runs
    private long pauseMillis = PAUSE_MILLIS_MIN;
    private long passedAt;

    Comparison(LinkContext context, Destination destination, KeySender sender) {
        this.context = context;
        this.destination = destination;
        this.sender = sender;
    }

    /** The link has come up, after it was down since that time. */
    void begin(long since) {
        passedAt = context.now();
        wantAll(since);
        tick();
    }

    void wantAll(long since) {
        context.settings.partitionsOfShard().forEach(partition -> want(partition, since));
    }

    void want(int partition, long since) {
        if (!context.sends(partition)) {
            return;
        }
        wanted.merge(partition, since, Math::min);
        if (since != ROUTINE) {
            pauseMillis = PAUSE_MILLIS_MIN;
        }
    }

    /** Since when the oldest comparison is due; {@link Long#MAX_VALUE} without any. */
    long dueSince() {
        return Stream.of(
                        wanted.values().stream(),
                        due.values().stream(),
                        suspicions.stream().map(Look::since),
                        running.stream().map(Look::since))
                .flatMap(times -> times)
                .reduce(Long.MAX_VALUE, Math::min);
    }

    /** Called each second while the link is up. */
    void tick() {
        if (context.now() - passedAt >= pauseMillis) {
            passedAt = context.now();
            pauseMillis = Math.min(PAUSE_MILLIS_MAX, 2 * pauseMillis);
            wantAll(ROUTINE);
        }
        List<Map.Entry<Integer, Long>> order = new ArrayList<>(wanted.entrySet());
        int parts = arcs().partsPerPartition();
        for (int left = order.size(); left > 0; left--) {
            Map.Entry<Integer, Long> next = order.set(context.ports.randomness().below(left), order.get(left - 1));
            for (int i = 0; i < parts; i++) {
                due.merge(next.getKey() * parts + i, next.getValue(), Math::min);
            }
        }
        wanted.clear();
        resume();
    }

    private Arcs arcs() {
        return new Arcs(context.settings.partitions(), destination.partitions());
    }

    private void resume() {
        while (running.size() < RUNNING_MAX && destination.isUp()) {
            if (!suspicions.isEmpty() && suspicions.element().notBefore() <= context.now()) {
                look(suspicions.remove());
            } else if (!due.isEmpty()) {
                Map.Entry<Integer, Long> next = due.entrySet().iterator().next();
                Look first = new Look(next.getKey(), next.getValue(), null, 0);
                due.remove(first.part());
                look(first);
            } else {
                return;
            }
        }
    }

    /** The own sums are read first: what they hold has then had some time to arrive. */
    private void look(Look look) {
        running.add(look);
        OwnerAnswers.leaves(context, context.view().self(), arcs().ownPartition(look.part()), own -> {
            if (!(own instanceof LinkReply.Sums here)) {
                if (context.sends(arcs().ownPartition(look.part()))) {
                    context.readFailed();
                }
                ended(look, false);
                return;
            }
            if (here.leaves().isEmpty()) {
                ended(look, true);
                return;
            }
            destination.ask(new LinkRequest.Leaves(arcs().otherPartition(look.part())), other -> {
                if (other instanceof LinkReply.Sums there) {
                    compared(look, arcs().compare(look.part(), here.leaves(), there.leaves()));
                } else {
                    ended(look, false);
                }
            });
        });
    }

    private void compared(Look look, Arcs.Compared compared) {
        BitSet suspects = look.suspects();
        if (suspects != null) {
            compared.differing().and(suspects);
        }
        if (compared.differing().isEmpty()) {
            ended(look, true);
        } else if (suspects == null) {
            suspicions.add(new Look(look.part(), look.since(), compared.differing(), context.now() + SUSPICION_MILLIS));
            ended(look, true);
        } else {
            scan(look, compared);
        }
    }

    /** One scan runs at a time, since a page may hold the largest value. */
    private void scan(Look look, Arcs.Compared compared) {
        ArcScan scan =
                new ArcScan(context, destination, sender, look.part(), compared, Math.min(look.since(), context.now()));
        scans.add(() -> scan.start(isWhole -> {
            scans.remove();
            if (!scans.isEmpty()) {
                scans.element().run();
            }
            ended(look, isWhole);
        }));
        if (scans.size() == 1) {
            scans.element().run();
        }
    }

    /** After a failure the next tick goes on. */
    private void ended(Look look, boolean isDone) {
        if (isDone) {
            context.ports.timers().after(destination.hasUsers() ? LOOK_MILLIS_BESIDE_USERS : 0, () -> {
                running.remove(look);
                resume();
            });
        } else {
            running.remove(look);
            want(arcs().ownPartition(look.part()), Math.min(look.since(), context.now()));
        }
    }
}
