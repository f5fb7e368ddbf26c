package dev.stator.operator.fake;

import dev.stator.operator.admin.Nodes;
import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.dependent.Installation;
import dev.stator.operator.desired.Names;
import dev.stator.operator.desired.Platform;
import dev.stator.operator.plan.model.NodeReport;
import dev.stator.operator.reconcile.StoreReconciler;
import dev.stator.operator.reconcile.UpgradeTurns;
import dev.stator.ring.DiskId;
import dev.stator.ring.RingState;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.HttpRequest;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/** One process of the operator. Tests can run code before each of its writes to the API. */
public final class FakeOperator {
    /** Code that runs before a write of the operator. */
    public interface BeforeWrite {
        /** @param write the number of the write, from 1 */
        void happen(FakeOperator operator, HttpRequest request, int write);
    }

    /** Returns a refusal of the API: 409 if another client was faster, 403 if a quota or a right forbids the write. */
    public static KubernetesClientException refusal(int code, String message) {
        return new KubernetesClientException(
                message,
                code,
                new StatusBuilder().withCode(code).withMessage(message).build());
    }

    private final FakeCluster cluster;
    private final StoreReconciler reconciler;
    private final BeforeWrite beforeWrite;
    private int writes;
    private boolean isDead;

    FakeOperator(
            FakeCluster cluster, Clock clock, BeforeWrite beforeWrite, String image, Optional<String> installation) {
        this.cluster = cluster;
        this.beforeWrite = beforeWrite;
        this.reconciler = new StoreReconciler(
                cluster.operatorsClient(),
                new LivingNodes(),
                image,
                "stator-cli:1",
                Platform.DEFAULT.domain(),
                new UpgradeTurns(cluster.operatorsClient(), Set.of(), 1),
                new Installation(cluster.operatorsClient(), installation),
                clock);
    }

    void before(HttpRequest request) {
        requireAlive();
        if (!request.method().equals("GET") && !request.uri().toString().contains("dryRun=")) {
            writes++;
            beforeWrite.happen(this, request, writes);
            requireAlive();
        }
    }

    private void requireAlive() {
        if (isDead) {
            throw new KubernetesClientException("this operator was killed");
        }
    }

    /** Kills the operator: none of its later requests arrives. */
    public void kill() {
        isDead = true;
    }

    public boolean isAlive() {
        return !isDead;
    }

    public int writes() {
        return writes;
    }

    /** Calls the operator once, as the framework does, and returns the time until the next call. */
    public Optional<Duration> reconcile(KeyValueStore store) {
        return cluster.acting(this, () -> reconciler.pass(store));
    }

    /** Tells the operator of an unready pod, as its watch does. That may happen during a pass. */
    public void seesFail(String pod) {
        cluster.acting(this, () -> {
            reconciler.podFailed(Names.of(cluster.store()), pod);
            return pod;
        });
    }

    /** Nodes that a killed operator cannot reach. */
    private final class LivingNodes implements Nodes {
        @Override
        public SortedMap<String, NodeReport> reports(List<Address> nodes) {
            requireAlive();
            return cluster.nodes().reports(nodes);
        }

        @Override
        public List<String> publish(RingState ring, List<Address> nodes, Access access) {
            requireAlive();
            return cluster.nodes().publish(ring, nodes, access);
        }

        @Override
        public Optional<RingState> ring(Address node, Access access) {
            requireAlive();
            return cluster.nodes().ring(node, access);
        }

        @Override
        public Optional<String> acceptRollback(DiskId diskId, Address node, Access access) {
            requireAlive();
            return cluster.nodes().acceptRollback(diskId, node, access);
        }
    }
}
