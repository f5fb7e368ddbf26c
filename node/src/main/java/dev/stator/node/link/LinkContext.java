package dev.stator.node.link;

import dev.stator.node.message.LinkDetails;
import dev.stator.node.message.LinkProfile;
import dev.stator.node.message.MerkleRequest;
import dev.stator.node.message.Reply;
import dev.stator.node.message.RequestId;
import dev.stator.node.port.BackgroundPace;
import dev.stator.node.port.Calls;
import dev.stator.node.port.Ports;
import dev.stator.node.version.KeyState;
import dev.stator.node.view.ClusterView;
import dev.stator.ring.DiskId;
import dev.stator.ring.Key;
import dev.stator.ring.Member;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What the links of a shard work with: ports, the shard's other parts, and what it sees of its store. */
final class LinkContext {
    /** How long a node waits for the owners of its own store. */
    static final int OWNERS_MILLIS = 4_000;

    /** A link is in step while its lag is shorter. */
    static final long IN_STEP_MILLIS = 10_000;

    /** A key costs the background budget so many times its size, since its owners write a copy each. */
    private static final int COPIES = 3;

    final Links.Settings settings;
    final Ports ports;
    final LocalShard shard;
    final BackgroundPace pace;
    private final Calls calls;

    @Nullable
    ClusterView view;

    Map<String, Link> links = Map.of(); // by cluster id
    long adopted; // the sweep number of this shard
    long drained; // by all members

    LinkContext(Links.Settings settings, Ports ports, Calls calls, LocalShard shard) {
        this.settings = settings;
        this.ports = ports;
        this.calls = calls;
        this.shard = shard;
        this.pace = ports.pace();
    }

    /** Monotonic milliseconds. */
    long now() {
        return Math.floorDiv(ports.clock().monotonic().nanos(), 1_000_000L);
    }

    /** The time that counts for writes whose age is unknown: no link is in step while they wait. */
    long unknownAge() {
        return now() - IN_STEP_MILLIS;
    }

    void readFailed() {
        links.values().forEach(link -> link.failed("a node of this store cannot read its own records"));
    }

    ClusterView view() {
        if (view == null) {
            throw new IllegalStateException("a link was used without a ring");
        }
        return view;
    }

    boolean hasClients() {
        return pace.hasClients();
    }

    /** Runs {@code next} once the background budget has paid for keys that go from one store to the other. */
    void payForCopies(int keys, long bytes, Runnable next) {
        pace.next(COPIES * keys, COPIES * bytes, next);
    }

    LinkProfile profile() {
        boolean isActive = view().ring()
                .member(view().self())
                .filter(member -> member.state() == Member.State.ACTIVE)
                .isPresent();
        return new LinkProfile(
                settings.partitions(),
                settings.keepsLastOnly(),
                adopted,
                isActive && drained > 0,
                hasClients(),
                ports.clock().wall().millis());
    }

    LinkDetails details() {
        List<LinkDetails.Named> named = links.values().stream()
                .map(link ->
                        new LinkDetails.Named(link.store().name(), link.store().clusterId(), link.isUp()))
                .toList();
        List<String> lagging = links.values().stream()
                .filter(link -> !link.isInStep())
                .map(link -> link.store().clusterId())
                .toList();
        return new LinkDetails(LinkDetails.LEVEL, settings.maxValueBytes(), settings.maxSiblings(), named, lagging);
    }

    boolean sends(Key key, KeyState state) {
        return !state.isAbsent() && sends(key.partition(settings.partitions()));
    }

    /** Only an owner that reads ask sends its records (PROTOCOL rule 22). */
    boolean sends(int partition) {
        return view().ring().placement(partition).readers().contains(view().self());
    }

    /** Asks an owner, which may be this node. {@code then} gets the answer later, or nothing after a timeout. */
    void askOwner(DiskId owner, Function<RequestId, MerkleRequest> question, Consumer<Optional<Reply>> then) {
        MerkleRequest request = question.apply(calls.open(owner, OWNERS_MILLIS, then));
        if (owner.equals(view().self())) {
            ports.timers().after(0, () -> shard.serve(request, reply -> calls.reply(owner, reply)));
        } else {
            ports.network().send(owner, request);
        }
    }
}
