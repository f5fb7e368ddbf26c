package dev.stator.node.wire;

import dev.stator.node.message.Generation;
import dev.stator.node.message.SessionGenerations;
import dev.stator.node.version.ByteSink;
import dev.stator.node.version.ByteSource;
import dev.stator.ring.DiskId;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Why a node refused a handshake or ended a session.
 *
 * @param detail for people
 * @param later with {@link Reason#LIFE}, the later generation of the refused node; otherwise {@link Generation#UNKNOWN}
 */
record Refusal(Reason reason, String detail, Generation later) {
    enum Reason {
        PROTOCOL(WireEvent.REFUSED_PROTOCOL),
        CLUSTER(WireEvent.REFUSED_CLUSTER),
        STORE(WireEvent.REFUSED_STORE), // a disk ID is not the expected one
        REMOVED(WireEvent.REFUSED_REMOVED),
        CERTIFICATE(WireEvent.REFUSED_CLUSTER),
        LIFE(WireEvent.REFUSED_LIFE); // the generation is superseded

        private final WireEvent event;

        Reason(WireEvent event) {
            this.event = event;
        }

        WireEvent event() {
            return event;
        }
    }

    // A reason's code is its index: append only.
    private static final List<Reason> REASONS =
            List.of(Reason.PROTOCOL, Reason.CLUSTER, Reason.STORE, Reason.REMOVED, Reason.CERTIFICATE, Reason.LIFE);

    private static final int DETAIL_MAX_BYTES = 1024;

    Refusal(Reason reason, String detail) {
        this(reason, detail, Generation.UNKNOWN);
    }

    /**
     * Why {@code self} refuses this hello; empty when it accepts.
     *
     * @param removed the nodes that the ring has removed
     * @param generations the generations of both nodes, as {@code self} knows them
     */
    static Optional<Refusal> of(Hello hello, LocalNode self, Set<DiskId> removed, SessionGenerations generations) {
        if (!hello.clusterId().equals(self.clusterId())) {
            return Optional.of(
                    new Refusal(Reason.CLUSTER, "this is cluster " + self.clusterId() + ", not " + hello.clusterId()));
        }
        if (!hello.to().equals(self.id())) {
            return Optional.of(new Refusal(Reason.STORE, "this node has disk ID " + self.id() + ", not " + hello.to()));
        }
        if (hello.from().equals(self.id())) {
            return Optional.of(new Refusal(Reason.STORE, "the caller has this node's disk ID, " + self.id()));
        }
        if (!self.canBeWith(hello.endpoint())) {
            return Optional.of(new Refusal(
                    Reason.CLUSTER, "this is " + self.endpoint().host() + ", and the caller runs on a copy of a disk"));
        }
        if (removed.contains(hello.from())) {
            return Optional.of(new Refusal(Reason.REMOVED, "the ring has removed disk ID " + hello.from()));
        }
        return of(generations, hello.generations());
    }

    /** Why a node that knows {@code generations} refuses one that knows {@code theirs}; empty when it accepts. */
    static Optional<Refusal> of(SessionGenerations generations, SessionGenerations theirs) {
        return generations
                .refusal(theirs)
                .map(later -> new Refusal(
                        Reason.LIFE, "generation " + theirs.own() + " is superseded by generation " + later, later));
    }

    void write(ByteSink sink) {
        sink.int8(REASONS.indexOf(reason)).text(detail);
        if (reason == Reason.LIFE) {
            Hello.writeGeneration(later, sink);
        }
    }

    static Refusal read(ByteSource source) {
        Reason reason = source.oneOf(REASONS);
        String detail = source.text(DETAIL_MAX_BYTES);
        Generation later = reason == Reason.LIFE ? Hello.readGeneration(source) : Generation.UNKNOWN;
        source.finish();
        return new Refusal(reason, detail, later);
    }
}
