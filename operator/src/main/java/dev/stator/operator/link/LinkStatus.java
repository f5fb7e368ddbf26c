package dev.stator.operator.link;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.KeyValueStoreStatus;
import dev.stator.operator.api.KeyValueStoreStatus.Link;
import dev.stator.operator.api.Links;
import dev.stator.operator.plan.model.ConditionType;
import dev.stator.operator.plan.model.ConditionValue;
import dev.stator.operator.plan.model.EventReason;
import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.Reason;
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
    private static final ConditionType CONDITION = ConditionType.LinksInStep;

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
        Optional.ofNullable(store.getSpec().links())
                .ifPresent(spec -> spec.stores()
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
                .filter(link -> isKnown)
                .filter(link -> old.stream()
                        .noneMatch(was ->
                                was.name().equals(link.name()) && was.state().equals(link.state())))
                .flatMap(link -> event(link).stream())
                .toList();
    }

    private static Optional<StoreEvent> event(Link link) {
        return switch (stateOf(link)) {
            case CatchingUp -> Optional.empty();
            case InStep -> Optional.of(StoreEvent.normal(EventReason.LinkInStep, sentence(link)));
            case Paused -> Optional.of(StoreEvent.normal(EventReason.LinkPaused, sentence(link)));
            case Unreachable -> Optional.of(StoreEvent.warning(EventReason.LinkUnreachable, sentence(link)));
            case Refused -> Optional.of(StoreEvent.warning(EventReason.LinkRefused, sentence(link)));
        };
    }

    public static StoreEvent secretChanged(String secret) {
        return StoreEvent.warning(
                EventReason.LinkSecretChanged,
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
            return ConditionValue.unknown(Reason.NoLinks, "spec.links names no other store");
        }
        State worst = links.stream()
                .map(LinkStatus::stateOf)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        if (!plan.hasReports() && worst != State.Refused) {
            return ConditionValue.unknown(Reason.NodesNotHeard, "no node of this store reports its status: see Ready");
        }
        String message = links.stream().map(LinkStatus::sentence).collect(Collectors.joining("; "));
        return switch (worst) {
            case InStep -> ConditionValue.yes(Reason.InStep, message);
            case CatchingUp -> ConditionValue.no(Reason.CatchingUp, message);
            case Paused -> ConditionValue.no(Reason.Paused, message);
            case Unreachable -> ConditionValue.no(Reason.Unreachable, message);
            case Refused -> ConditionValue.no(Reason.Refused, message);
        };
    }

    private static State stateOf(Link link) {
        return State.valueOf(link.state());
    }

    private static String sentence(Link link) {
        return "the link to " + link.name() + " is " + link.state()
                + (link.message().isEmpty() ? "" : ": " + link.message());
    }
}
