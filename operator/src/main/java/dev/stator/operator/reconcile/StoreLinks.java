package dev.stator.operator.reconcile;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.KeyValueStoreStatus;
import dev.stator.operator.api.Links;
import dev.stator.operator.dependent.StoreApi;
import dev.stator.operator.desired.LinkObjects;
import dev.stator.operator.desired.Names;
import dev.stator.operator.desired.NodeNetwork;
import dev.stator.operator.desired.TlsSecrets;
import dev.stator.operator.link.LinkCopy;
import dev.stator.operator.link.LinkPlan;
import dev.stator.operator.link.LinkState;
import dev.stator.operator.link.LinkStatus;
import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.Observed;
import dev.stator.operator.plan.model.Reason;
import dev.stator.operator.plan.model.StoreEvent;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Carries out the {@link LinkPlan} of one pass. It records the state, and the next pass gives it to the nodes with
 * their certificates. What goes wrong here shows in LinksInStep, and holds up nothing else.
 */
final class StoreLinks {
    /** Neither a lag nor a copied Secret, which lacks the operator's labels, causes an event that the operator sees. */
    private static final Duration CHECK = Duration.ofSeconds(5);

    private final KeyValueStore store;
    private final Names names;
    private final StoreApi api;
    private final Observed seen;
    private final Instant now;
    private final Optional<Links> spec;
    private final Optional<Secret> record;
    private final Optional<LinkState> recorded;
    private final LinkPlan plan;
    private final Optional<Instant> authorityChange;
    private Optional<Hold> trouble = Optional.empty();

    /** @param secrets the store's own Secrets by name */
    StoreLinks(KeyValueStore store, StoreApi api, Map<String, Secret> secrets, Observed seen, Instant now) {
        this.store = store;
        this.names = Names.of(store);
        this.api = api;
        this.seen = seen;
        this.now = now;
        this.spec = Optional.ofNullable(store.getSpec().links());
        this.record = Optional.ofNullable(secrets.get(names.linkState()));
        this.recorded = LinkObjects.recorded(store, seen.clusterId(), secrets);
        Map<Links.Store, LinkCopy> copies = new LinkedHashMap<>();
        for (Links.Store entry : spec.map(Links::stores).orElse(List.of())) {
            copies.put(entry, LinkObjects.copy(api.secret(entry.secretName()), now));
        }
        LinkState before = recorded.orElse(LinkState.none(seen.clusterId(), store.getMetadata()));
        this.plan = new LinkPlan(
                spec,
                copies,
                before.claimedBy(store.getMetadata(), spec.isPresent() ? accountUids() : List.of()),
                seen,
                now);
        this.authorityChange = TlsSecrets.authorityChange(names, secrets);
    }

    /** Returns the UIDs of the ServiceAccounts that the pools ask for. */
    private List<String> accountUids() {
        return api.statefulSets().values().stream()
                .map(set -> set.getSpec().getTemplate().getSpec().getServiceAccountName())
                .map(name -> name == null || name.isEmpty() ? "default" : name)
                .distinct()
                .flatMap(name -> api.accountUid(name).stream())
                .toList();
    }

    /** Returns a wanted object with what links need of it. */
    HasMetadata completed(HasMetadata object) {
        return object instanceof NetworkPolicy policy ? NodeNetwork.withLinks(policy, plan.state()) : object;
    }

    void write(TlsSecrets tls, ServingPods serving, Consumer<StoreEvent> events) {
        if (spec.isEmpty() && recorded.isEmpty()) {
            return;
        }
        WriteRefusal.of(() -> {
                    if (apply(LinkObjects.record(store, plan.state(), seen.volumes()), record)) {
                        plan.events().forEach(events);
                    }
                    if (spec.isPresent()) {
                        offer(spec.get(), tls, serving, events);
                    } else if (plan.state().stores().isEmpty()) { // until then the address stays, in case of a mistake
                        api.service(names.link()).filter(api::isOurs).ifPresent(api::delete);
                        api.secret(names.link()).filter(api::isOurs).ifPresent(api::delete);
                    }
                })
                .ifPresent(message -> trouble = Optional.of(Hold.stuck(Reason.RefusedByKubernetes, message)));
    }

    KeyValueStoreStatus addTo(KeyValueStoreStatus status) {
        Optional<String> notice =
                authorityChange.map(time -> "this store has a new internode CA: unless you have done so, copy Secret "
                        + names.link() + " to the other store again before " + time);
        return LinkStatus.addTo(status, store, plan, trouble, notice, now);
    }

    /** Returns the time until the next check, given that of a store without links. */
    Duration next(Duration usual) {
        return spec.isPresent() && usual.compareTo(CHECK) > 0 ? CHECK : usual;
    }

    private void offer(Links links, TlsSecrets tls, ServingPods serving, Consumer<StoreEvent> events) {
        Optional<Service> live = api.service(names.link());
        if (!apply(serving.selectedBy(LinkObjects.service(store, links, live)), live)) {
            return;
        }
        Optional<String> address = LinkObjects.address(names, links, live);
        if (address.isPresent()) {
            Secret contact = LinkObjects.contact(store, seen.clusterId(), address.get(), tls);
            Optional<Secret> earlier = api.secret(names.link());
            if (apply(contact, earlier) && earlier.isPresent() && LinkObjects.outdates(contact, earlier.get())) {
                events.accept(LinkStatus.secretChanged(names.link()));
            }
        } else {
            trouble = Optional.of(Hold.waiting(
                    Reason.NoAddress,
                    "Secret " + names.link() + " is written when the load balancer of Service " + names.link()
                            + " has an address, or spec.links.address names one"));
        }
    }

    /** Returns whether the object is as wanted now. */
    private boolean apply(HasMetadata wanted, Optional<? extends HasMetadata> live) {
        if (live.isPresent() && !api.isOurs(live.get())) {
            trouble = Optional.of(Hold.stuck(
                    Reason.NameTaken,
                    wanted.getKind() + " " + wanted.getMetadata().getName() + " belongs to another owner"));
            return false;
        }
        if (live.isPresent() && !api.controls(live.get()) && !api.isStillThere()) {
            return false; // the resource was deleted without its objects, which must stay
        }
        api.apply(wanted, live);
        return true;
    }
}
