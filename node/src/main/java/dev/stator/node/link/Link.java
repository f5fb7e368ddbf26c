package dev.stator.node.link;

import dev.stator.node.message.LinkDetails;
import dev.stator.node.message.LinkProfile;
import dev.stator.node.message.LinkReply;
import dev.stator.node.message.LinkRequest;
import dev.stator.node.message.Message;
import dev.stator.node.port.LinkNetwork;
import dev.stator.node.port.Timers;
import dev.stator.node.view.LinkSeen;
import dev.stator.node.view.LinkedStore;
import dev.stator.ring.Key;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One shard's way to one linked store:
 *
 * <ol>
 *   <li>It says hello each second. The link is up while the other store welcomes it and {@link LinkDecision} agrees.
 *   <li>Failures count after {@value #PATIENCE_MILLIS} ms, since another node of that store may take over.
 *   <li>While the link is up, {@link KeySender} sends keys. Whenever it comes up, {@link Comparisons} begin anew.
 *   <li>The lag is the age of the oldest {@link Backlog}.
 * </ol>
 */
final class Link implements Destination {
    private static final long PATIENCE_MILLIS = 5_000;
    private static final long HELLO_MILLIS = 4_000;
    /** After a failure, a link is not in step with this lag already. */
    private static final long FAILING_MILLIS = 2_000;
    /** A failure explains the lag for so long, which is longer than a request takes to fail. */
    private static final long FAILURE_SHOWN_MILLIS = 12_000;

    /** Further keys are left to the comparison, which yields to clients as a queue does not. */
    private static final int WAITING_WHILE_DOWN_MAX = 256;

    /** After so many welcomes with an old sweep number the whole store has gone back, and not one node that left it. */
    private static final int BEHIND_IN_A_ROW_MAX = 20;

    private final LinkContext context;
    private final LinkNetwork network;
    private final KeySender sender;
    private final Comparisons comparison;
    private final ThirdStores thirdStores;
    private final LagNote lagNote;
    private final Arrivals arrivals;
    private LinkedStore store;
    private LinkDetails details = LinkDetails.UNKNOWN;
    private String failure = "";
    private long failedAt = Long.MIN_VALUE;
    private long heardAt = Long.MIN_VALUE;
    private boolean isAnswering;
    private LinkSeen.State state = LinkSeen.State.CATCHING_UP;
    private String message = "no answer yet";
    private boolean isUp;
    private int partitions;
    private long welcomedAt;
    private boolean isGreeting;
    private int behindInARow;

    /** @param network answers on the loop, and never inside the call */
    Link(LinkContext context, LinkNetwork network, LinkedStore store) {
        this.context = context;
        this.network = network;
        this.store = store;
        this.sender = new KeySender(context, this, this::forgotten);
        this.comparison = new Comparisons(context, this, sender);
        this.thirdStores = new ThirdStores(context, store.clusterId(), comparison);
        this.lagNote = new LagNote(context, store.clusterId());
        this.arrivals = new Arrivals(context.now());
        this.welcomedAt = context.unknownAge();
    }

    /** {@code then} runs later, when the link is ready to tick. */
    void open(Runnable then) {
        lagNote.read(then);
    }

    boolean isOpen() {
        return lagNote.isRead();
    }

    LinkedStore store() {
        return store;
    }

    void storeChanged(LinkedStore next) {
        store = next.knowing(store.sweep(), store.isRestored());
        if (store.isPaused()) {
            down(LinkSeen.State.PAUSED, "");
        }
    }

    /** Sends nothing more. */
    void close() {
        storeChanged(new LinkedStore(store.name(), store.clusterId(), true, 0, false));
    }

    /** The partition may have writes of any age that no node has queued. */
    void compare(int partition) {
        comparison.want(partition, context.unknownAge());
    }

    /** Does the other store send its own writes to that third store? One that tells no details is taken to. */
    boolean isSendingTo(String clusterId) {
        return isUp
                && isAnswering
                && (!details.isKnown()
                        || details.linkTo(clusterId)
                                .filter(LinkDetails.Named::isUp)
                                .isPresent());
    }

    boolean isInStep() {
        return state == LinkSeen.State.IN_STEP;
    }

    /** How old a write of the other store may be that has not arrived here. */
    long arrivalDelayMillis() {
        return arrivals.delayMillis(context.now());
    }

    /** Notes a sign of life of the other store. */
    void heard() {
        heardAt = context.now();
    }

    /** May writes of the other store be on their way to this node? */
    boolean mayBeSendingHere() {
        return heardAt > context.now() - Message.AGE_MILLIS_MAX - LinkContext.OWNERS_MILLIS;
    }

    /** Notes why a key or a comparison did not get through. */
    void failed(String reason) {
        failure = reason;
        failedAt = context.now();
    }

    private void forgotten(int partition, long since) {
        comparison.want(partition, since);
    }

    @Override
    public boolean isUp() {
        return isUp;
    }

    @Override
    public int partitions() {
        return partitions;
    }

    @Override
    public int level() {
        return details.level();
    }

    /** A store of level 0 answers a comparison from one disk, and so hides a key that is not on W. */
    @Override
    public boolean mayForget() {
        return details.isKnown();
    }

    @Override
    public void send(Key key) {
        if (isUp || sender.waiting() < WAITING_WHILE_DOWN_MAX) {
            sender.add(key, context.now(), true);
        }
    }

    @Override
    public void ask(LinkRequest request, Consumer<LinkReply> then) {
        boolean isHello = request instanceof LinkRequest.Hello;
        boolean[] isLate = {false};
        Consumer<LinkReply> end = reply -> {
            boolean isUseless = reply instanceof LinkReply.Failed
                    || reply instanceof LinkReply.Outcomes all
                            && all.outcomes().stream().allMatch(LinkReply.Outcome.LATER::equals);
            if (isUseless) {
                network.reconnect(store.clusterId());
            }
            if (reply instanceof LinkReply.Failed failed && !(request instanceof LinkRequest.Tombstones)) {
                failed(failed.reason());
            } else if (reply instanceof LinkReply.Outcomes all && all.outcomes().contains(LinkReply.Outcome.LATER)) {
                failed("the other store cannot write to a quorum of its replicas, which are down, full or overloaded");
            }
            then.accept(reply);
        };
        Timers.Timer timeout = context.ports.timers().after(isHello ? HELLO_MILLIS : Message.AGE_MILLIS_MAX, () -> {
            isLate[0] = true;
            end.accept(new LinkReply.Failed("the other store does not answer"));
        });
        network.ask(store.clusterId(), context.profile(), request, reply -> {
            if (!isLate[0]) {
                timeout.cancel();
                end.accept(reply);
            }
        });
    }

    /** Called each second. */
    LinkSeen tick(Backlog unsendable, List<String> reachableMembers) {
        if (!store.isPaused() && !isGreeting && context.view != null) {
            greet();
        }
        long now = context.now();
        Backlog others = unsendable.and(thirdStores.tick());
        long ownSince = Math.min(sender.waitingSince(), comparison.dueSince());
        boolean isFailing =
                failedAt > now - FAILURE_SHOWN_MILLIS && failedAt >= ownSince && ownSince < now - FAILING_MILLIS;
        Backlog backlog = new Backlog(ownSince, isFailing ? failure : "").and(others);
        long lagMillis = now - lagNote.update(Math.min(backlog.since(), isUp ? now : welcomedAt));
        if (isUp) {
            state = isFailing || lagMillis >= LinkContext.IN_STEP_MILLIS
                    ? LinkSeen.State.CATCHING_UP
                    : LinkSeen.State.IN_STEP;
            message = backlog.reason();
            sender.tick();
            comparison.tick();
        }
        String own = context.settings.clusterId();
        arrivals.observe(
                now, isInStep() && isSendingTo(own) && !details.lagging().contains(own), lagMillis);
        List<String> differences = isUp ? LinkDecision.differences(own, context.details(), store, details) : List.of();
        return new LinkSeen(
                        store,
                        state,
                        lagMillis,
                        sender.waiting(),
                        isUp ? comparison.partitionsLeft() : 0,
                        message,
                        reachableMembers)
                .remarking(String.join("; ", differences));
    }

    private void greet() {
        isGreeting = true;
        LinkedStore known = store;
        long askedMillis = context.ports.clock().wall().millis();
        ask(new LinkRequest.Hello(), reply -> {
            isGreeting = false;
            isAnswering = reply instanceof LinkReply.Welcome;
            if (store.isPaused()) {
                return;
            }
            if (reply instanceof LinkReply.Welcome welcome) {
                heard();
                details = welcome.details();
                welcomed(welcome.profile(), LinkDecision.isBehind(known, welcome.profile()), askedMillis);
            } else if (reply instanceof LinkReply.Refused refused) {
                refused(refused);
            } else if (reply instanceof LinkReply.Failed failed
                    && (!isUp() || context.now() - welcomedAt > PATIENCE_MILLIS)) {
                down(LinkSeen.State.UNREACHABLE, failed.reason());
            }
        });
    }

    private void welcomed(LinkProfile other, boolean isBehind, long askedMillis) {
        behindInARow = isBehind && other.isSweepSure() ? behindInARow + 1 : 0;
        store = store.knowing(other.sweep(), behindInARow >= BEHIND_IN_A_ROW_MAX);
        if (isBehind) {
            network.reconnect(store.clusterId());
        }
        LinkProfile own = context.profile();
        Optional<String> refusal = LinkDecision.refusal(store, own, other)
                .or(() -> LinkDecision.clockRefusal(askedMillis, other, own.wallMillis()));
        if (refusal.isPresent()) {
            refused(new LinkReply.Refused(refusal.get()));
            return;
        }
        if (!isUp()) {
            state = LinkSeen.State.CATCHING_UP;
            failedAt = Long.MIN_VALUE;
            isUp = true;
            partitions = other.partitions();
            sender.tick();
            comparison.begin(Math.min(welcomedAt, context.unknownAge()));
        }
        welcomedAt = context.now();
    }

    /** The reason may lie with one node: its clock is wrong, or it has not heard of the link yet. */
    private void refused(LinkReply.Refused refusal) {
        down(
                refusal.equals(LinkReply.Refused.PAUSED) ? LinkSeen.State.PAUSED : LinkSeen.State.REFUSED,
                refusal.reason());
        network.reconnect(store.clusterId());
    }

    private void down(LinkSeen.State next, String reason) {
        if (next != state && next != LinkSeen.State.PAUSED && context.settings.shard() == 0) {
            context.ports.telemetry().warn("a link is down; store=" + store.name() + " reason=\"" + reason + "\"");
        }
        state = next;
        isUp = false;
        message = reason;
    }
}
