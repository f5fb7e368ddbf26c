package dev.stator.operator.link;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.KeyValueStoreStatus;
import dev.stator.operator.api.KeyValueStoreStatus.Link;
import dev.stator.operator.api.Links;
import dev.stator.operator.plan.model.ConditionValue;
import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.StoreEvent;
import dev.stator.ring.link.LinkReport;
import dev.stator.ring.link.LinkReport.State;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Composes {@code status.links}, the condition LinksInStep and their events. No other condition depends on links. */
public final class LinkStatus {
    private static final String CONDITION = "LinksInStep";

    private LinkStatus() {}

    /**
     * Adds the links to a new status of the store.
     *
     * @param trouble why the store's own objects for links are not as wanted
     * @param notice what a person has to do soon for each link
     */
    public static KeyValueStoreStatus addTo(
            KeyValueStoreStatus status,
            KeyValueStore store,
            LinkPlan plan,
            Optional<Hold> trouble,
            Optional<String> notice,
            Instant now) {
        LinkState state = plan.state();
        if (state.name().isEmpty()) {
            return status;
        }
        List<Link> links = new ArrayList<>();
        Optional.ofNullable(store.getSpec().links()).ifPresent(spec -> spec.stores()
                .forEach(entry -> links.add(
                        state.belongsTo(store.getMetadata())
                                ? link(entry, plan, notice)
                                : linkOfCopy(entry, plan, store.getMetadata()))));
        ConditionValue finding = trouble.map(ConditionValue::no).orElseGet(() -> finding(links, plan));
        for (LinkState.Store other : state.stores()) {
            if (other.isRemoved()) {
                long lagSeconds = plan.report(other.name(), other.clusterId()).lagSeconds();
                links.add(new Link(
                        state.uniqueName(other),
                        State.Paused.name(),
                        lagSeconds,
                        "the store " + LinkPlan.removal(other.givenUpAtSeconds())));
            }
        }
        return status.with(links, finding.as(CONDITION, store, now));
    }

    /** Describes the links whose state has changed. To catch up is no event, nor is a store whose nodes are silent. */
    public static List<StoreEvent> turned(@Nullable KeyValueStoreStatus before, KeyValueStoreStatus after) {
        boolean isKnown = ConditionValue.find(after.conditions(), CONDITION)
                .filter(condition -> !condition.getStatus().equals("Unknown"))
                .isPresent();
        List<Link> old = before == null ? List.of() : before.links();
        return after.links().stream()
                .filter(link -> isKnown && stateOf(link) != State.CatchingUp)
                .filter(link -> old.stream()
                        .noneMatch(was ->
                                was.name().equals(link.name()) && was.state().equals(link.state())))
                .map(link -> stateOf(link).compareTo(State.Unreachable) >= 0
                        ? StoreEvent.warning("Link" + link.state(), sentence(link))
                        : StoreEvent.normal("Link" + link.state(), sentence(link)))
                .toList();
    }

    public static StoreEvent secretChanged(String secret) {
        return StoreEvent.warning(
                "LinkSecretChanged",
                "Secret " + secret + " has a new address or CA: copy it to the linked stores again");
    }

    private static Link linkOfCopy(Links.Store entry, LinkPlan plan, ObjectMeta resource) {
        String command = "kubectl -n %s annotate kvs %s --overwrite %s=%s"
                .formatted(resource.getNamespace(), resource.getName(), LinkState.ORIGINAL, resource.getUid());
        return new Link(
                entry.name(),
                State.Paused.name(),
                link(entry, plan, Optional.empty()).lagSeconds(),
                "this resource was restored or created again. If it permanently replaces the original, run: "
                        + command);
    }

    private static Link link(Links.Store entry, LinkPlan plan, Optional<String> notice) {
        Optional<Hold> hold = plan.hold(entry.name());
        Optional<LinkState.Store> linked = plan.state().stores().stream()
                .filter(store -> !store.isRemoved() && store.name().equals(entry.name()))
                .findFirst();
        if (linked.isEmpty()) {
            Hold why = hold.orElseThrow();
            return new Link(
                    entry.name(), (why.isWarning() ? State.Refused : State.CatchingUp).name(), 0, why.message());
        }
        LinkReport report = plan.report(entry.name(), linked.get().clusterId());
        List<String> messages = new ArrayList<>(List.of(report.message()));
        State state = report.state();
        if (entry.paused() && !plan.isPausedOnAllNodes(linked.get().clusterId())) {
            state = State.CatchingUp;
            messages.set(0, "not all nodes have read the pause yet");
        }
        hold.ifPresent(why -> messages.add(why.message() + "; the link keeps using the Secret's previous content"));
        notice.ifPresent(messages::add);
        messages.remove("");
        return new Link(entry.name(), state.name(), report.lagSeconds(), String.join("; ", messages));
    }

    private static ConditionValue finding(List<Link> links, LinkPlan plan) {
        if (links.isEmpty()) {
            return ConditionValue.unknown("NoLinks", "spec.links names no other store");
        }
        State worst = links.stream()
                .map(LinkStatus::stateOf)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        if (!plan.hasReports() && worst != State.Refused) {
            return ConditionValue.unknown("NodesNotHeard", "no node of this store reports its status: see Ready");
        }
        String message = links.stream().map(LinkStatus::sentence).collect(Collectors.joining("; "));
        return worst == State.InStep
                ? ConditionValue.yes(worst.name(), message)
                : ConditionValue.no(worst.name(), message);
    }

    private static State stateOf(Link link) {
        return State.valueOf(link.state());
    }

    private static String sentence(Link link) {
        return "the link to " + link.name() + " is " + link.state()
                + (link.message().isEmpty() ? "" : ": " + link.message());
    }
}
