package dev.stator.operator;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.util.JsonRecyclerPools;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.stator.operator.admin.PodNodes;
import dev.stator.operator.dependent.Installation;
import dev.stator.operator.desired.Names;
import dev.stator.operator.desired.Platform;
import dev.stator.operator.reconcile.StoreReconciler;
import dev.stator.operator.reconcile.UpgradeTurns;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.config.ConfigurationServiceOverrider;
import io.javaoperatorsdk.operator.processing.retry.GenericRetry;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.hotspot.DefaultExports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the operator as a process, configured by its environment ({@link OperatorConfig}). It exits with 2 if the
 * configuration is wrong. It exits with 1 if it loses its Lease, cannot start, or receives no more events of a kind;
 * then kubelet starts it again. If it cannot read a namespace at its start, it retries, and serves the others
 * meanwhile.
 *
 * <p>The chart's {@code rbac.yaml} lists the rights that it needs, with their reasons.
 */
public final class OperatorMain {
    private static final Logger log = LoggerFactory.getLogger(OperatorMain.class);
    private static final int FAILED = 1;
    private static final int REFUSED = 2;
    /** The time that the start waits for the first answer to each informer. */
    private static final Duration FIRST_LOOK = Duration.ofSeconds(10);

    /** Few retries suffice: the status shows a request that is always refused, and the next pass tries it again. */
    private static final int REQUEST_RETRIES = 2;

    /** Each pass holds a thread and the objects of its store. The SDK would run 50, and keeps their threads. */
    private static final int PASSES_AT_ONCE = 16;

    private static final int RETRY_MILLIS_MIN = 500;
    private static final int RETRY_MILLIS_MAX = 30_000;
    private static final Duration END_MAX = Duration.ofSeconds(5); // passes end in this time; kubelet waits ten seconds
    private static final Duration LOOK_AGAIN_AT_LEAST = Duration.ofMinutes(10);
    private static final Path RESOLVER_FILE = Path.of("/etc/resolv.conf");
    private static final String SEARCH = "search";
    private static final String SERVICES = "svc.";

    private OperatorMain() {}

    public static void main(String[] args) throws IOException {
        OperatorConfig config;
        try {
            config = OperatorConfig.ofEnvironment(System.getenv());
        } catch (OperatorConfig.InvalidException e) {
            System.err.println(e.getMessage());
            System.exit(REFUSED);
            return;
        }
        DefaultExports.register(CollectorRegistry.defaultRegistry);
        KubernetesClient client = new KubernetesClientBuilder()
                .withKubernetesSerialization(serialization())
                .withConfig(ProxySettings.normalised(new ConfigBuilder()
                        .withRequestRetryBackoffLimit(REQUEST_RETRIES)
                        .build()))
                .build();
        PodNodes nodes = new PodNodes(Names.ADMIN, Names.INTERNODE);
        Optional<Leadership> leadership =
                config.ownName().map(name -> new Leadership(client, config.ownNamespace(), name));
        Operator operator = operator(client, FIRST_LOOK, leadership);
        OperatorHealth sight = new OperatorHealth(operator);
        HealthServer health =
                new HealthServer(config.port(), sight::isHealthy, sight::isReady, CollectorRegistry.defaultRegistry);
        StoreReconciler stores = register(operator, config, client, nodes);
        CollectorRegistry.defaultRegistry.register(
                new StoreMetrics(() -> sight.isHealthy() && sight.isReady(), stores::lastPasses));
        log.info("operator starts port={} namespaces={}", health.port(), config.namespaces());
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> leadership.ifPresentOrElse(held -> held.end(operator), operator::stop), "end"));
        start(operator, System::exit);
    }

    /**
     * Reads objects without their managed fields, which take more memory than the rest of a pod. The API server keeps
     * those of an object that is written without them.
     */
    static KubernetesSerialization serialization() {
        JsonFactory json = JsonFactory.builder()
                .recyclerPool(
                        JsonRecyclerPools.nonRecyclingPool()) // else each thread keeps a buffer as large as a ring
                .build();
        return new KubernetesSerialization(
                new ObjectMapper(json).addMixIn(ObjectMeta.class, WithoutManagedFields.class), true);
    }

    @JsonIgnoreProperties("managedFields")
    private interface WithoutManagedFields {}

    /** Starts the operator. If that fails it exits, since other threads would keep the process alive and healthy. */
    static void start(Operator operator, IntConsumer exit) {
        try {
            operator.start();
        } catch (RuntimeException e) {
            log.error("the operator cannot start, and exits", e);
            exit.accept(FAILED);
        }
    }

    /**
     * @param firstLook how long the start waits for each informer; informers without an answer by then continue to try
     */
    static Operator operator(KubernetesClient client, Duration firstLook, Optional<Leadership> leadership) {
        return new Operator((ConfigurationServiceOverrider overrider) -> {
            overrider
                    .withKubernetesClient(client)
                    .withConcurrentReconciliationThreads(PASSES_AT_ONCE)
                    .withCloseClientOnStop(false)
                    .withReconciliationTerminationTimeout(END_MAX)
                    .withStopOnInformerErrorDuringStartup(false)
                    .withCacheSyncTimeout(firstLook)
                    .withInformerStoppedHandler((informer, cause) -> {
                        if (cause != null) {
                            log.error("an informer has stopped, and the operator exits informer={}", informer, cause);
                            System.exit(FAILED);
                        }
                    });
            leadership.map(Leadership::configuration).ifPresent(overrider::withLeaderElectionConfiguration);
        });
    }

    static StoreReconciler register(Operator operator, OperatorConfig config, KubernetesClient client, PodNodes nodes) {
        String domain = clusterDomain().orElse(Platform.DEFAULT.domain());
        UpgradeTurns turns = new UpgradeTurns(client, config.namespaces(), config.maxStoresUpgradedAtOnce());
        Installation installation = new Installation(client, config.ownName().map(name -> config.ownNamespace()));
        StoreReconciler stores = new StoreReconciler(
                client, nodes, config.nodeImage(), config.cliImage(), domain, turns, installation, Clock.systemUTC());
        operator.register(stores, controller -> {
            controller
                    .withRetry(new GenericRetry()
                            .withoutMaxAttempts()
                            .setInitialInterval(RETRY_MILLIS_MIN)
                            .setIntervalMultiplier(2)
                            .setMaxInterval(RETRY_MILLIS_MAX))
                    .withGenerationAware(false) // annotations matter too, and do not change the generation
                    .withOnUpdateFilter(StoreReconciler::isNews)
                    .withReconciliationMaxInterval(LOOK_AGAIN_AT_LEAST);
            if (config.namespaces().isEmpty()) {
                controller.watchingAllNamespaces();
            } else {
                controller.settingNamespaces(config.namespaces());
            }
        });
        return stores;
    }

    /** Returns the domain of Services, by the search list that kubelet writes; empty outside of a pod. */
    static Optional<String> clusterDomain() {
        try {
            return clusterDomain(Files.readString(RESOLVER_FILE));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    static Optional<String> clusterDomain(String resolverConfiguration) {
        return resolverConfiguration
                .lines()
                .map(line -> line.strip().split("\\s+"))
                .filter(words -> words[0].equals(SEARCH))
                .flatMap(Stream::of)
                .filter(domain -> domain.startsWith(SERVICES) && domain.length() > SERVICES.length())
                .map(domain -> domain.substring(SERVICES.length()).replaceFirst("\\.$", ""))
                .findFirst();
    }
}
