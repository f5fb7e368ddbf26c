package dev.stator.e2e.k8s;

import com.fasterxml.jackson.databind.JsonNode;
import com.marcnuri.helm.Helm;
import com.marcnuri.helm.InstallCommand;
import dev.stator.testkit.Eventually;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A cluster with the operator, installed from the chart as a user would do it. Each store has a namespace of
 * its own, which admits only pods that fit the {@code restricted} Pod Security level.
 */
final class Installation implements AutoCloseable {
    static final String OPERATOR_NAMESPACE = "stator-system";

    /** The lock of tests that use {@link #cart}. */
    static final String README_STORE = "the README's store";

    /** The lock of tests that use {@link #smallStore}. */
    static final String SMALL_STORE = "the small store";

    /** A container without a request gets almost no processor time while others are busy. */
    static final String DEFAULT_REQUESTS = """
            apiVersion: v1
            kind: LimitRange
            metadata: {name: requests}
            spec: {limits: [{type: Container, defaultRequest: {cpu: 25m}}]}
            """;

    private static final Path CHART = Path.of("..", "charts", "stator");
    static final String FIRST_VERSION = "0.1.0-SNAPSHOT";
    private static final String SMALL_MANIFEST = """
            apiVersion: stator.dev/v1alpha1
            kind: KeyValueStore
            metadata: {name: cart}
            spec:
              partitions: 64
              nodePools: [{name: std, replicas: 3, %s}]
            """.formatted(KubernetesStore.SMALL_PODS);

    private static final String LOADED_CLIENT = "docker.io/library/busybox:local";
    private static final String PUBLIC_CLIENT = "curlimages/curl:8.15.0";

    private final Machine machine;
    private final String clientImage;
    private final Kubectl shop;
    private @Nullable KubernetesStore cart;
    private @Nullable KubernetesStore smallStore;

    private Installation(Machine machine, String clientImage) {
        this.machine = machine;
        this.clientImage = clientImage;
        this.shop = new Kubectl(machine, "shop");
    }

    static Installation open(Machine machine) {
        return open(machine, Images::built, CHART, "");
    }

    /**
     * @param builtImages the operator's and the nodes'
     * @param tag the tag that images of the first version get; empty for those of this checkout
     */
    static Installation open(Machine machine, Supplier<List<Path>> builtImages, Path chart, String tag) {
        try {
            List<Path> images = builtImages.get();
            images.forEach(machine::load);
            if (!tag.isEmpty()) {
                images.forEach(image -> tag(machine, image, tag));
            }
            install(machine, chart, tag);
            Installation installed = new Installation(machine, clientImage(machine));
            installed.openNamespace("shop");
            return installed;
        } catch (RuntimeException | Error e) {
            machine.close();
            throw e;
        }
    }

    /** Loads the images, and leaves the installation to the test. */
    static Installation withoutOperator(Machine machine) {
        try {
            Images.built().forEach(machine::load);
            return new Installation(machine, clientImage(machine));
        } catch (RuntimeException | Error e) {
            machine.close();
            throw e;
        }
    }

    /** Leaves the images to the test too. */
    static Installation withoutImages(Machine machine) {
        return new Installation(machine, clientImage(machine));
    }

    private static void tag(Machine machine, Path image, String tag) {
        String name = "docker.io/library/" + image.getFileName().toString().replace(".tar", ":");
        machine.run(List.of("ctr", "-n", "k8s.io", "images", "tag", name + FIRST_VERSION, name + tag))
                .orFail();
    }

    /** Replaces the operator by the one of this checkout. */
    void upgrade() {
        Images.built().forEach(machine::load);
        operator()
                .apply(new Helm(CHART)
                        .template()
                        .withName("stator")
                        .withNamespace(OPERATOR_NAMESPACE)
                        .call());
    }

    private static void install(Machine machine, Path chart, String tag) {
        InstallCommand install = new Helm(chart)
                .install()
                .set("image.tag", tag)
                .withName("stator")
                .withNamespace(OPERATOR_NAMESPACE)
                .createNamespace()
                .withKubeConfigContents(machine.kubeConfig())
                .waitReady()
                .withTimeout(Eventually.KUBERNETES_GUARD_SECONDS);
        Optional.ofNullable(System.getenv("STATOR_E2E_REGISTRY"))
                .ifPresent(registry -> install.set("image.registry", registry));
        try {
            install.call();
        } catch (RuntimeException e) {
            Kubectl operator = new Kubectl(machine, OPERATOR_NAMESPACE);
            throw new AssertionError(
                    operator.attempt("describe", "pods").out()
                            + operator.attempt("logs", "deployment/stator-operator")
                                    .out(),
                    e);
        }
    }

    /** Returns the image of pods that call the store, with {@code sh} and {@code curl}. */
    private static String clientImage(Machine machine) {
        String named = System.getProperty("stator.e2e.client");
        if (named != null) {
            return named;
        }
        Output loaded = machine.run(List.of("ctr", "-n", "k8s.io", "images", "list", "-q"));
        return loaded.out().contains(LOADED_CLIENT) ? LOADED_CLIENT : PUBLIC_CLIENT;
    }

    /** Creates a namespace for stores, and returns {@code kubectl} in it. */
    Kubectl openNamespace(String name) {
        Kubectl kubectl = new Kubectl(machine, name);
        kubectl.apply("""
                apiVersion: v1
                kind: Namespace
                metadata:
                  name: %s
                  labels: {pod-security.kubernetes.io/enforce: restricted}
                ---
                """.formatted(name) + DEFAULT_REQUESTS);
        kubectl.awaitObject("serviceaccount/default"); // no pod is admitted without it
        return kubectl;
    }

    /** Begins to delete namespaces, so that their pods leave the processors to other tests. */
    void deleteNamespaces(String... names) {
        shop.script("kubectl delete namespace --ignore-not-found --wait=false " + String.join(" ", names));
    }

    /** Returns {@code kubectl} in the namespace of the README's store. */
    Kubectl shop() {
        return shop;
    }

    Kubectl operator() {
        return new Kubectl(machine, OPERATOR_NAMESPACE);
    }

    List<JsonNode> operatorPods() {
        return operator().list("pod", "app.kubernetes.io/component=operator");
    }

    String operatorImage() {
        return operator()
                .run("get", "deployment/stator-operator", "-o", "jsonpath={.spec.template.spec.containers[0].image}");
    }

    String clientImage() {
        return clientImage;
    }

    Machine machine() {
        return machine;
    }

    /** Returns the README's store when it is Ready. Each test leaves it with its original manifest. */
    KubernetesStore cart() {
        if (cart == null) {
            cart = KubernetesStore.applied(shop, Manual.manifest(), clientImage);
        }
        cart.awaitReady();
        return cart;
    }

    /** Does the same for a store of three nodes whose partitions move quickly, since there are few. */
    KubernetesStore smallStore() {
        if (smallStore == null) {
            smallStore = KubernetesStore.applied(openNamespace("small"), SMALL_MANIFEST, clientImage);
        }
        smallStore.awaitReady();
        return smallStore;
    }

    @Override
    public void close() {
        machine.close();
    }
}
