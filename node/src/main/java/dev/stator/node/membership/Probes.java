package dev.stator.node.membership;

import dev.stator.node.message.Generation;
import dev.stator.node.message.Gossip;
import dev.stator.node.message.MemberRecord;
import dev.stator.node.port.Clock;
import dev.stator.node.port.Timers;
import dev.stator.ring.DiskId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The probes of this node, and those that it makes for others:
 *
 * <pre>
 * ping ──▶ ack in time: heard
 *   └─ timeout ─▶ ping requests to three others ──▶ ack from any: heard
 *                    └─ end of the period ─▶ silent, unless this loop was late meanwhile
 * </pre>
 *
 * A member that is asked to probe always answers, with ack or nack. If the nacks are missing too, the trouble is likely
 * here (Lifeguard). All times are multiplied by {@link LocalHealth}.
 */
final class Probes {
    private static final int URGENT_MAX = 64;

    /** How many of them are probed per period, beside the member whose turn it is. */
    private static final int URGENT_PER_PERIOD = 3;

    private static final int RELAYS_MAX = 256;

    private static final class Probe {
        final DiskId target;
        final long id;
        final Generation generation;
        final Clock.Ticks sent;
        int nacksMissing;
        boolean wasLate;
        Timers.Timer timer = Timers.Timer.NONE;

        /** @param generation the target's believed generation; only that generation can be found silent */
        Probe(DiskId target, long id, Generation generation, Clock.Ticks sent) {
            this.target = target;
            this.id = id;
            this.generation = generation;
            this.sent = sent;
        }
    }

    /** A probe for {@code asker}, which calls it {@code askersId}. */
    private record Relay(DiskId asker, long askersId, DiskId target, Timers.Timer timer) {}

    private final GossipContext context;
    private final MemberTable table;
    private final LocalHealth health;
    private final GossipSender gossipSender;
    private final ClockOffsets offsets;
    private final ProbeOrder order;
    private final Runnable checkLag;
    private final Consumer<DiskId> silent;

    private final Map<Long, Probe> open = new HashMap<>();
    private final Map<Long, Relay> relays = new HashMap<>();
    private final Set<DiskId> urgent = new LinkedHashSet<>();
    private @Nullable DiskId lastDead;
    private int periods;

    /**
     * @param checkLag called before a member is found silent; it calls {@link #late} if this loop stood still
     * @param silent gets each member that answered neither this node nor others
     */
    Probes(
            GossipContext context,
            MemberTable table,
            LocalHealth health,
            GossipSender gossipSender,
            ClockOffsets offsets,
            Runnable checkLag,
            Consumer<DiskId> silent) {
        this.context = context;
        this.table = table;
        this.health = health;
        this.gossipSender = gossipSender;
        this.offsets = offsets;
        this.order = new ProbeOrder(context.randomness());
        this.checkLag = checkLag;
        this.silent = silent;
    }

    /** Called once per period. Probes the next member in order, some urgent ones, and from time to time a dead one. */
    void next() {
        for (int more = 0; more < URGENT_PER_PERIOD; more++) {
            probeFirstUrgent();
        }
        nextInOrder();
        if (++periods % context.settings().deadProbePeriods() == 0) {
            probeDeadMember();
        }
    }

    /** Any member takes the turn of a dead contact, so that members whose contacts are all dead are probed too. */
    private void nextInOrder() {
        int size = table.roster().size();
        boolean takesAny = false;
        for (int tries = 0; tries < size; tries++) {
            int index = order.next(size);
            if ((takesAny || table.contacts().contains(index))
                    && !table.roster().diskId(index).equals(context.self())) {
                if (table.record(index).state() != MemberRecord.State.DEAD) {
                    probe(table.roster().diskId(index));
                    return;
                }
                takesAny = true;
            }
        }
    }

    private void probeDeadMember() {
        DiskId next = lastDead == null ? null : table.dead().higher(lastDead);
        if (next == null && !table.dead().isEmpty()) {
            next = table.dead().first();
        }
        lastDead = next;
        if (next != null) {
            gossipSender.ping(next); // an answer speaks for itself, and silence is no news
        }
    }

    void probeOutOfTurn(DiskId member) {
        if (urgent.size() < URGENT_MAX && !member.equals(context.self())) {
            urgent.add(member);
            context.timers().after(0, this::probeUrgent);
        }
    }

    private void probeUrgent() {
        if (open.size() < URGENT_PER_PERIOD) { // otherwise in the next period
            probeFirstUrgent();
        }
    }

    private void probeFirstUrgent() {
        Iterator<DiskId> first = urgent.iterator();
        if (first.hasNext()) {
            DiskId member = first.next();
            first.remove();
            probe(member);
        }
    }

    /** Probes a few random contacts now, so that a starting node is heard, and hears of itself. */
    void probeSome() {
        others(context.self()).forEach(this::probeOutOfTurn);
    }

    void forget(DiskId member) {
        urgent.remove(member);
        for (Iterator<Probe> all = open.values().iterator(); all.hasNext(); ) {
            Probe probe = all.next();
            if (probe.target.equals(member)) {
                probe.timer.cancel();
                all.remove();
            }
        }
    }

    private void probe(DiskId target) {
        Optional<Generation> generation = generationOf(target);
        if (generation.isEmpty()) {
            return;
        }
        Probe probe = new Probe(
                target,
                gossipSender.ping(target),
                generation.get(),
                context.clock().monotonic());
        open.put(probe.id, probe);
        long timeout = (long) context.settings().timeoutMillis() * health.multiplier();
        probe.timer = context.timers().after(timeout, () -> askOthers(probe));
    }

    private void askOthers(Probe probe) {
        gossipSender.checkConnection(probe.target);
        for (DiskId helper : others(probe.target)) {
            probe.nacksMissing++;
            gossipSender.ask(helper, probe.id, probe.target);
        }
        long rest =
                (long) (context.settings().periodMillis() - context.settings().timeoutMillis()) * health.multiplier();
        probe.timer = context.timers().after(rest, () -> end(probe));
    }

    private void end(Probe probe) {
        checkLag.run();
        open.remove(probe.id);
        // a generation that is over cannot answer
        if (probe.wasLate || !generationOf(probe.target).equals(Optional.of(probe.generation))) {
            probeOutOfTurn(probe.target);
            return;
        }
        if (probe.nacksMissing > 0) {
            health.quarantined();
        }
        silent.accept(probe.target);
    }

    /** Empty for a node that is no member. */
    private Optional<Generation> generationOf(DiskId member) {
        return table.record(member).map(MemberRecord::generation);
    }

    void acked(DiskId from, Gossip.Ack ack) {
        Relay relay = relays.get(ack.id());
        if (relay != null && relay.target().equals(from)) {
            relays.remove(ack.id());
            relay.timer().cancel();
            gossipSender.relayAck(relay.asker(), relay.askersId());
            return;
        }
        Probe probe = open.remove(ack.id());
        if (probe != null) {
            probe.timer.cancel();
            health.heard();
            if (from.equals(probe.target)) { // otherwise a helper answers for it
                offsets.heard(from, probe.sent, ack.wallMillis());
            }
        }
    }

    void nacked(Gossip.Nack nack) {
        Probe probe = open.get(nack.id());
        if (probe != null && probe.nacksMissing > 0) {
            probe.nacksMissing--;
        }
    }

    /** Probes a member for another node, which gets an answer in time in any case. */
    void probeFor(DiskId asker, Gossip.PingRequest request) {
        if (request.target().equals(context.self())) {
            gossipSender.relayAck(asker, request.id());
        } else if (table.roster().indexOf(request.target()) < 0 || relays.size() >= RELAYS_MAX) {
            gossipSender.nack(asker, request.id());
        } else {
            long id = gossipSender.ping(request.target());
            Timers.Timer timer = context.timers().after(context.settings().timeoutMillis() * 4L / 5, () -> {
                relays.remove(id);
                gossipSender.nack(asker, request.id());
            });
            relays.put(id, new Relay(asker, request.id(), request.target(), timer));
        }
    }

    /** This loop was late, so silence proves nothing about the probes under way. */
    void late() {
        open.values().forEach(probe -> probe.wasLate = true);
    }

    /** A few random contacts that are not believed dead, without this one and {@code except}. */
    private List<DiskId> others(DiskId except) {
        int count = context.settings().indirectProbes();
        int size = table.roster().size();
        List<DiskId> chosen = new ArrayList<>(count);
        for (int tries = 0; tries < 4 * count + 8 && chosen.size() < Math.min(count, size); tries++) {
            int index = table.contacts().from(context.randomness().below(size));
            DiskId diskId = table.roster().diskId(index);
            if (!diskId.equals(context.self())
                    && !diskId.equals(except)
                    && !chosen.contains(diskId)
                    && table.record(index).isAlive()) {
                chosen.add(diskId);
            }
        }
        return chosen;
    }
}
