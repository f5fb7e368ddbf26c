package dev.stator.node.link;

import dev.stator.node.compare.ComparedReplicas;
import dev.stator.node.compare.Sums;
import dev.stator.node.message.Arc;
import dev.stator.node.message.LinkReply;
import dev.stator.node.message.LinkRequest;
import dev.stator.node.version.LeafSum;
import dev.stator.ring.DiskId;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** This owner and a linked store, for the comparison of one part ({@link Arcs}). */
@ForReleasesWithout(Addition.MERKLE_PARTS)
final class LinkedReplicas implements ComparedReplicas {
    private final LinkContext context;
    private final Destination destination;
    private final ArcScans scans;
    private final Arcs arcs;
    private final int part;
    private long since;

    /** @param since when the other store may have begun to lack keys; {@link Long#MAX_VALUE} until one is found */
    LinkedReplicas(LinkContext context, Destination destination, ArcScans scans, int part, long since) {
        this.context = context;
        this.destination = destination;
        this.scans = scans;
        this.arcs = new Arcs(context.settings.partitions(), destination.partitions());
        this.part = part;
        this.since = since;
    }

    int part() {
        return part;
    }

    int ownPartition() {
        return arcs.ownPartition(part);
    }

    long since() {
        return since;
    }

    @Override
    public boolean isOneWay() {
        return true;
    }

    @Override
    public double shareBefore() {
        List<DiskId> owners = context.view().ring().placement(ownPartition()).readers();
        return (double) Math.max(0, owners.indexOf(context.view().self())) / owners.size();
    }

    /** Many parts are compared at the same time. */
    @Override
    public int arcsAtOnce() {
        return 1;
    }

    /** The own sums are read first: what they hold has then had some time to arrive. */
    @Override
    public void leaves(Consumer<Optional<Sums>> then) {
        readOwn(new LinkRequest.Leaves(ownPartition()), then, here -> {
            if (here.isEmpty()) {
                then.accept(Optional.of(arcs.sums(part, here, here)));
            } else {
                readOther(
                        new LinkRequest.Leaves(arcs.otherPartition(part)), then, there -> arcs.sums(part, here, there));
            }
        });
    }

    @Override
    public void parts(Arc arc, Consumer<Optional<Sums>> then) {
        if (destination.level() < LinkRequest.Parts.LEVEL) {
            context.ports.timers().after(0, () -> then.accept(Optional.of(Sums.unknown(arc))));
            return;
        }
        readOwn(new LinkRequest.Parts(ownPartition(), arc), then, here -> {
            if (here.containsValue(LeafSum.UNKNOWN)) {
                then.accept(Optional.of(Sums.unknown(arc)));
            } else {
                readOther(
                        new LinkRequest.Parts(arcs.otherPartition(part), arc),
                        then,
                        there -> new Sums(arc, Arc.PARTS, here, there));
            }
        });
    }

    private void readOwn(
            LinkRequest.OfPartition question, Consumer<Optional<Sums>> failed, Consumer<Map<Integer, LeafSum>> then) {
        OwnerAnswers.sums(context, context.view().self(), question, own -> {
            if (own instanceof LinkReply.Sums here) {
                then.accept(here.leaves());
                return;
            }
            if (context.sends(ownPartition())) {
                context.readFailed();
            }
            failed.accept(Optional.empty());
        });
    }

    private void readOther(
            LinkRequest question, Consumer<Optional<Sums>> then, Function<Map<Integer, LeafSum>, Sums> both) {
        destination.ask(
                question,
                other -> then.accept(
                        other instanceof LinkReply.Sums there
                                ? Optional.of(both.apply(there.leaves()))
                                : Optional.empty()));
    }

    @Override
    public void reconcile(Arc arc, boolean isEmptyThere, Consumer<Boolean> then) {
        since = Math.min(since, context.now());
        scans.add(new ArcScans.Job(arc, isEmptyThere, since, then));
    }
}
