package dev.stator.operator.link;

import dev.stator.operator.api.Links;
import dev.stator.operator.plan.model.EventReason;
import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.Members;
import dev.stator.operator.plan.model.NodePod;
import dev.stator.operator.plan.model.Observed;
import dev.stator.operator.plan.model.Reason;
import dev.stator.operator.plan.model.StoreEvent;
import dev.stator.ring.link.LinkReport;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Decides which stores the nodes are linked with. A store that the nodes do not know holds back no purge, so no mistake
 * of a user may remove one at once:
 *
 * <ol>
 *   <li>An entry of {@code spec.links.stores} with a usable Secret names the store in that Secret.
 *   <li>Any other entry keeps the store that it named last.
 *   <li>A store that no entry names is paused for a day, and then given up for good.
 * </ol>
 */
@ForReleasesWithout(Addition.LINKS)
public final class LinkPlan {
    private static final Duration GRACE = Duration.ofDays(1);

    private final Optional<Links> spec;
    private final LinkState before;
    private final Observed seen;
    private final Map<String, List<LinkReport>> reports = new TreeMap<>();
    private final Map<String, LinkState.Store> storesById = new LinkedHashMap<>();
    private final Map<String, Hold> holdsByName = new HashMap<>();
    private final List<String> givenUp;
    private final List<StoreEvent> events = new ArrayList<>();

    /** @param copies what the Secret of each entry says, in the order of the entries */
    public LinkPlan(
            Optional<Links> spec, Map<Links.Store, LinkCopy> copies, LinkState before, Observed seen, Instant now) {
        this.spec = spec;
        this.before = before;
        this.seen = seen;
        this.givenUp = new ArrayList<>(before.givenUp());
        seen.reports()
                .forEach((node, report) -> reports.put(node, report.links().orElse(List.of())));

        copies.forEach(this::admit);
        copies.keySet().stream()
                .filter(entry -> holdsByName.containsKey(entry.name()))
                .forEach(this::keepLast);
        for (LinkState.Store store : before.stores()) {
            if (!storesById.containsKey(store.clusterId())) {
                remove(store, now);
            }
        }
    }

    public LinkState state() {
        String name = spec.map(Links::name).orElse(storesById.isEmpty() ? "" : before.name());
        return new LinkState(
                before.clusterId(),
                before.namespace(),
                before.resourceUid(),
                before.accountUids(),
                name,
                List.copyOf(storesById.values()),
                givenUp);
    }

    /** Returns the events that are due once {@link #state} is recorded. */
    public List<StoreEvent> events() {
        return List.copyOf(events);
    }

    /** Returns why the Secret of this entry is not used. */
    Optional<Hold> hold(String name) {
        return Optional.ofNullable(holdsByName.get(name));
    }

    boolean hasReports() {
        return !reports.isEmpty();
    }

    LinkReport report(String name, String clusterId) {
        return LinkReport.ofStore(
                name,
                clusterId,
                reports,
                seen.knownRing().map(Members::names).orElse(seen.pods().keySet()));
    }

    boolean isPausedOnAllNodes(String clusterId) {
        return reports.values().stream()
                .flatMap(List::stream)
                .filter(link -> link.clusterId().equals(clusterId))
                .allMatch(link -> link.state() == LinkReport.State.Paused);
    }

    private void admit(Links.Store entry, LinkCopy copy) {
        String secret = "Secret " + entry.secretName() + " ";
        if (hasOwnName(entry)) {
            refuse(entry, entry.name() + " is this store's own name: spec.links.stores names only the others");
        } else if (!(copy instanceof LinkCopy.Contact contact)) {
            refuse(entry, secret + ((LinkCopy.Unusable) copy).problem());
        } else if (contact.clusterId().equals(before.clusterId())) {
            refuse(entry, secret + "has this store's own cluster id: copy the Secret of the other store");
        } else if (givenUp.contains(contact.clusterId())) {
            refuse(entry, secret + "names a store that was given up: link a new, empty store");
        } else if (storesById.containsKey(contact.clusterId())) {
            refuse(
                    entry,
                    secret + "names the same store as the entry "
                            + storesById.get(contact.clusterId()).name());
        } else if (before.find(contact.clusterId()).isEmpty() && !doAllNodesKnowLinks()) {
            holdsByName.put(
                    entry.name(),
                    Hold.waiting(
                            Reason.UpgradeFirst, "the link begins when all nodes run a release that supports links"));
        } else {
            put(entry.name(), contact, entry.paused(), 0);
        }
    }

    private boolean hasOwnName(Links.Store entry) {
        return entry.name().equals(spec.orElseThrow().name());
    }

    private void refuse(Links.Store entry, String message) {
        holdsByName.put(entry.name(), Hold.stuck(Reason.Refused, message));
    }

    /** A pod without a report runs the release of other pods of its template. */
    private boolean doAllNodesKnowLinks() {
        Set<String> heard = seen.pods().values().stream()
                .filter(pod -> reports.containsKey(pod.name()))
                .map(NodePod::templateHash)
                .collect(Collectors.toSet());
        return hasReports()
                && seen.reports().values().stream()
                        .allMatch(report -> report.links().isPresent())
                && seen.pods().values().stream().allMatch(pod -> heard.contains(pod.templateHash()));
    }

    /** Takes the first store of that name: named stores are recorded before removed ones, and those newest first. */
    private void keepLast(Links.Store entry) {
        before.stores().stream()
                .filter(store -> store.name().equals(entry.name()))
                .findFirst()
                .filter(store -> !storesById.containsKey(store.clusterId()))
                .ifPresent(store -> put(entry.name(), store.contact(), entry.paused(), 0));
    }

    private void remove(LinkState.Store store, Instant now) {
        long endSeconds =
                store.isRemoved() ? store.givenUpAtSeconds() : now.plus(GRACE).getEpochSecond();
        String subject = "store " + store.name() + " (" + store.clusterId() + ") ";
        if (now.getEpochSecond() >= endSeconds) {
            givenUp.add(store.clusterId());
            events.add(StoreEvent.normal(EventReason.LinkGivenUp, subject + "is given up permanently"));
            return;
        }
        put(store.name(), store.contact(), true, endSeconds);
        if (!store.isRemoved()) {
            events.add(StoreEvent.warning(EventReason.LinkRemoved, subject + removal(endSeconds)));
        }
    }

    static String removal(long endSeconds) {
        return "is no longer in spec.links, and is given up permanently at " + Instant.ofEpochSecond(endSeconds);
    }

    private void put(String name, LinkCopy.Contact contact, boolean isPaused, long givenUpAtSeconds) {
        Optional<LinkState.Store> known = before.find(contact.clusterId());
        LinkReport report = report(name, contact.clusterId());
        long sweep = Math.max(report.sweep(), known.map(LinkState.Store::sweep).orElse(0L));
        boolean isRestored =
                report.isRestored() || known.filter(LinkState.Store::restored).isPresent();
        storesById.put(
                contact.clusterId(), new LinkState.Store(name, contact, isPaused, sweep, isRestored, givenUpAtSeconds));
    }
}
