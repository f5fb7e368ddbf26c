package dev.stator.e2e.k8s;

import static dev.stator.e2e.k8s.Runbook.NODE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.stator.e2e.Shell;
import dev.stator.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestWatcher;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * The on-call drill (docs/internals/TESTING.md): a real Prometheus watches a store under load, and the commands of the
 * runbook end each incident. It has a cluster of its own, since it cordons the host and stops the operator.
 */
@Tag("long")
@Tag("alone")
@OnKubernetes
@Isolated
@Execution(ExecutionMode.SAME_THREAD)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init") // start sets the fields
class OnCallIT {
    private static final String STORE = "shop/cart";
    private static final String OTHER = "cart-std-0";
    private static final List<String> NODES = List.of(OTHER, NODE, "cart-std-2");
    private static final String FELT = "StatorRequests(Slow|Failing)";
    private static final String MANIFEST = """
            apiVersion: stator.dev/v1alpha1
            kind: KeyValueStore
            metadata: {name: cart}
            spec:
              partitions: 64
              networkPolicy: {}
              nodePools:
              - {name: std, replicas: 3, resources: {requests: {cpu: 25m}}, %s}
            """.formatted(PodFaults.TEMPLATE);

    /** Reports a failure at once, and ends its fault, so that the next incident finds a healthy store. */
    @RegisterExtension
    final TestWatcher afterFailure = new TestWatcher() {
        @Override
        public void testFailed(ExtensionContext context, @Nullable Throwable cause) {
            System.out.println(context.getDisplayName() + " has failed: " + cause);
            kubectl.run("uncordon", host);
            installed.operator().run("scale", "deployment/stator-operator", "--replicas=1");
            kubectl.run("delete", "pvc/data-" + NODE, "pod/" + NODE, "--wait=false", "--ignore-not-found");
        }
    };

    private Installation installed;
    private Prometheus prometheus;
    private Dashboard dashboard;
    private Kubectl kubectl;
    private PodFaults faults;
    private KubernetesStore cart;
    private String host;
    private Incident sinceCreation;
    private Incident incident;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        installed = Installation.open(K3sMachine.start());
        prometheus = Prometheus.start(installed);
        dashboard = Dashboard.of(prometheus, "shop");
        kubectl = installed.shop();
        faults = PodFaults.install(installed.machine(), kubectl, directory);
        installed.machine().write("cart.yaml", MANIFEST);
        sinceCreation = new Incident(prometheus, kubectl);
        cart = KubernetesStore.ready(kubectl, MANIFEST, installed.clientImage());
        host = kubectl.json("pod/" + NODE).at("/spec/nodeName").asText();
        startRequests("puts", "--rate 10/s -X PUT -d tea");
        startRequests("gets", "--rate 10/s");
    }

    @AfterAll
    void stop() {
        installed.close();
    }

    @BeforeEach
    void awaitHealth() {
        installed.deleteNamespaces("eu", "us", "bucket");
        cart.apply();
        cart.awaitReady();
        cart.awaitCondition("EvictionAllowed", "status", "True");
        Eventually.inKubernetes("a store that is well").untilAsserted(() -> {
            assertThat(prometheus.alerts()).isEmpty();
            assertThat(dashboard.health()).isEqualTo("Well");
        });
        incident = new Incident(prometheus, kubectl);
    }

    @Test
    @Order(1) // the store is new only once
    void routineCausesNoAlertAndNoWarning() {
        kubectl.script(Manual.PODS.section("Rolling restarts").block("bash"));
        cart.awaitReady();
        cart.editPool("replicas", "4");
        cart.awaitReady();
        cart.editPool("replicas", "3");
        cart.awaitReady();
        Map<String, KubernetesStore.Start> before = cart.starts();
        drain(NODE);
        kubectl.run("uncordon", host);
        cart.awaitReplacement(NODE, before);
        cart.awaitReady();
        cart.patch("{stopped: true}");
        cart.awaitCondition("Ready", "reason", "Stopped");
        watchFor(Duration.ofMinutes(15));
        cart.patch("{stopped: false}");
        cart.awaitReady();

        sinceCreation.awaitEnd();
        assertThat(kubectl.events("cart"))
                .isNotEmpty()
                .allMatch(event -> event.get("type").asText().equals("Normal"));
        System.out.println(installed.operator().run("logs", "deployment/stator-operator"));
    }

    @Test
    void dashboardShowsAHealthyStoreAndASingleTimeoutCausesNoAlert() {
        faults.signal(NODE, "STOP");
        faults.signal("cart-std-2", "STOP");
        String status = cart.client()
                .exec(
                        "curl",
                        "-s",
                        "--cacert",
                        "/ca/ca.crt",
                        "-o",
                        "/dev/null",
                        "-w",
                        "%{http_code}",
                        "-H",
                        "Stator-Timeout:200ms",
                        "https://" + OTHER + ".cart-nodes.shop.svc:8443/v1/keys/once")
                .out();
        faults.signal(NODE, "CONT");
        faults.signal("cart-std-2", "CONT");
        watchFor(Duration.ofMinutes(10));

        assertThat(status).isEqualTo("504");
        incident.awaitEnd();
        dashboard.assertNoQueryIsEmpty();
        // A node reports one delay of its loop for up to 30 s, which fills the divided window of that fault.
        Eventually.byKubectl("a table without faults")
                .atMost(Incident.UNDIVIDED)
                .untilAsserted(
                        () -> assertThat(dashboard.table("Nodes with a fault")).contains("No node has a fault"));
        assertThat(dashboard.table("Alerts")).contains("No alert is firing");
        assertThat(dashboard.value("Nodes scraped")).isEqualTo(3);
        assertThat(dashboard.value("Unreachable members")).isZero();
        assertThat(dashboard.value("Requests")).isBetween(1.0, 30.0);
        assertThat(dashboard.value("Failed requests")).isZero();
        assertThat(dashboard.value("Fullest disk")).isBetween(0.0, 0.8);
        assertThat(dashboard.value("Certificate expires in"))
                .isGreaterThan((double) Duration.ofDays(14).toSeconds());
    }

    @Test
    void nodeIsDead() {
        takeDown(NODE);

        assertThat(awaitNodeAlert("StatorNodeDown", "has no running pod")).contains("kubectl uncordon " + host);
        incident.assertLogged(OTHER, "a node is down peer=" + NODE);
        assertThat(dashboard.table("Alerts")).contains("StatorNodeDown");
        assertThat(dashboard.value("Unreachable members")).isOne();
        assertReportHasNoSecretAndNoValue();
        incident.fix(Map.of("HOST", host));
        incident.awaitEnd();
    }

    @Test
    void nodeHangs() {
        faults.signal(NODE, "STOP");

        awaitNodeAlert("StatorNodeDown", "it hangs");
        incident.assertLogged(OTHER, "a node is down peer=" + NODE);
        Runbook.at("restart-a-node").run(kubectl, 0, Map.of());
        incident.awaitEnd(FELT);
    }

    @Test
    void nodeIsKilledAgainAndAgain() {
        faults.killAgainAndAgain(NODE, Duration.ofSeconds(6));

        int minutes = 60; // five in real time, since kubelet's back-off is not divided
        assertThat(incident.awaitAlert("StatorNodeRestarting", minutes, STORE, NODE))
                .contains("\"exitCode\":137");
        incident.fix(Map.of("CPU", "25m", "MEMORY", "1500Mi"));
        cart.awaitReady();
        incident.awaitEnd("StatorNodeDown");
    }

    @Test
    void nodeCannotStartOnAFailingDisk() {
        faults.fsyncsFail(NODE);

        awaitNodeAlert("StatorNodeDown", "its process has exited");
        assertThat(Runbook.at("a-node-that-exits").run(kubectl, 0, Map.of())).contains("Input/output error");
        assertThatThrownBy(() -> Runbook.at("replace-a-disk").run(kubectl, 0, Map.of(NODE, OTHER)))
                .hasMessageContaining("Not safe");
        replaceDisk();
    }

    @Test
    void nodeIsCutOff() {
        new NetworkCut(installed.machine(), cart, NODE); // ends with the pod

        assertThat(awaitNodeAlert("StatorNodeCutOff", "cut off")).contains("a peer is unreachable peer=" + OTHER);
        assertThat(dashboard.table("Nodes with a fault")).doesNotContain(OTHER);
        incident.assertLogged(OTHER, "peer=" + NODE);
        Runbook.at("restart-a-node").run(kubectl, 0, Map.of());
        incident.awaitEnd(FELT);
    }

    @Test
    void twoNodesAreDown() {
        takeDown(NODE, "cart-std-2");

        incident.awaitAlert(
                "StatorQuorumLost", 5, STORE, NODE + " has no running pod", "cart-std-2 has no running pod");
        assertThat(dashboard.health()).isEqualTo("Failing");
        assertThat(dashboard.value("Failed requests")).isPositive();
        incident.assertLogged(OTHER, "peer=cart-std-2");
        Runbook.at("a-node-that-is-down").run(kubectl, 1, Map.of("HOST", host));
        incident.awaitEnd("StatorNodeDown");
    }

    @Test
    void allNodesAndTheOperatorAreGone() {
        stopOperator();
        takeDown(NODES.toArray(new String[0]));

        incident.awaitAlert("StatorQuorumLost", 5, STORE, "No node answers");
        assertThat(dashboard.health()).isEqualTo("Failing");
        assertThat(dashboard.value("Nodes scraped")).isZero();
        Runbook.at("a-node-that-is-down").run(kubectl, 1, Map.of("HOST", host));
        assertThat(incident.awaitAlert("StatorOperatorDown", 15, "in namespace stator-system"))
                .contains("0/0");
        incident.fix(Map.of());
        incident.awaitEnd();
    }

    @Test
    void storeIsOverloaded() {
        NODES.forEach(node -> faults.throttle(node, "100m"));
        startRequests("burst", "--parallel --parallel-max 200 -X PUT -d tea");
        try {
            incident.awaitAlert(FELT, 15, STORE, "is overloaded");
            incident.awaitInCheck("the node is overloaded");
            incident.fix(Map.of("CPU", "100m", "MEMORY", "1500Mi"));
            cart.awaitReady();
            incident.awaitEndOf(FELT);
        } finally {
            cart.client().exec("touch", "/tmp/burst.stop").orFail();
        }
        // The burst fills the cores that all pods share, so nodes may find their peers slow until it has stopped.
        incident.awaitEnd("StatorNodeSlow", "StatorLongPauses");
    }

    @Test
    void diskIsSlow() {
        faults.fsyncsAreDelayed(NODE, Duration.ofMillis(300));

        assertThat(awaitNodeAlert("StatorNodeSlow", "has a slow disk")).contains("the disk is slow");
        incident.assertLogged(NODE, "the disk is slow");
        replaceDisk(FELT);
    }

    @Test
    void diskFills() {
        faults.diskIsUsed(NODE, 90);

        awaitNodeAlert("StatorDiskFilling", "90% full");
        incident.assertLogged(NODE, "the disk is filling up");
        incident.fix(Map.of("SIZE", "20Gi"));
        cart.awaitCondition("Degraded", "reason", "VolumesCannotGrow");
        for (String node : List.of(NODE, OTHER, "cart-std-2")) {
            replaceDiskOf(node);
        }
        incident.awaitEnd("StatorStoreDegraded");
        cart.editPool("storage", "{\"size\": \"10Gi\", \"allowSmallerSize\": true}");
    }

    @Test
    void recordsAreDamaged() {
        cart.client()
                .exec(
                        "sh",
                        "-ec",
                        "head -c 100000 /dev/urandom > /tmp/large; curl -f " + ClientPod.OPTIONS + " -T /tmp/large '"
                                + cart.client().url("large-[1-5]") + "'")
                .orFail();
        Map<String, KubernetesStore.Start> before = cart.starts();
        kubectl.run("delete", "pod", NODE); // writes the values into a file, and empties the caches
        cart.awaitReplacement(NODE, before);
        incident = new Incident(prometheus, kubectl);

        kubectl.run(
                "exec",
                NODE,
                "--",
                "sh",
                "-ec",
                "for file in /data/db/*.blob; do dd if=/dev/zero of=$file bs=64 seek=100 count=1 conv=notrunc; done");
        cart.client()
                .exec(
                        "sh",
                        "-c",
                        "curl " + ClientPod.OPTIONS + " 'https://" + NODE
                                + ".cart-nodes.shop.svc:8443/v1/keys/large-[1-5]' >/dev/null")
                .orFail();

        assertThat(awaitNodeAlert("StatorDiskDamaged", "damaged")).contains("a damaged record");
        replaceDisk();
    }

    @Test
    void diskLosesItsLastWrites() {
        kubectl.run("exec", NODE, "--", "sh", "-c", "rm /data/db/*.log");
        kubectl.run("delete", "pod", NODE, "--force", "--grace-period=0");

        awaitNodeAlert("StatorNodeInDoubt", "is quarantined");
        incident.assertLogged(NODE, "this node is quarantined");
        replaceDisk();
    }

    @Test
    void diskIsLostWhileTheOperatorIsGone() {
        stopOperator();
        assertThatThrownBy(() -> Runbook.at("replace-a-disk").run(kubectl, 0, Map.of()))
                .hasMessageContaining("may be out of date");
        kubectl.run("delete", "pvc", "data-" + NODE, "--wait=false");
        kubectl.run("delete", "pod", NODE);
        incident = new Incident(prometheus, kubectl);

        assertThat(awaitNodeAlert("StatorDiskLost", "has lost its disk")).contains("0/0");
        incident.awaitAlert("StatorOperatorDown", 15);
        incident.fix(Map.of());
        incident.awaitEnd();
    }

    @Test
    void clockIsWrong() {
        faults.clockIsAhead(NODE, Duration.ofSeconds(5));

        assertThat(awaitNodeAlert("StatorClockWrong", "clock")).contains("this node's clock is wrong", host);
        assertThat(dashboard.table("Nodes with a fault")).doesNotContain(OTHER);
        faults.clockIsAhead(NODE, Duration.ZERO); // stands for the command on the host
        incident.awaitEnd();
        incident.assertLogged(NODE, "this node's clock is right again");
    }

    @Test
    void changeIsRefused() {
        kubectl.apply(MANIFEST.replace("TEST_FAULTS_FILE", "STATOR_FAULTS"));

        assertThat(incident.awaitAlert("StatorStoreDegraded", 15, STORE, "PatchRefused"))
                .contains("STATOR_FAULTS");
        incident.fix(Map.of());
        incident.awaitEnd();
    }

    @Test
    void changeIsStuck() {
        kubectl.apply(MANIFEST + "  - {name: big, replicas: 1, template: {nodeSelector: {disk: nvme}}}\n");

        assertThat(incident.awaitAlert("StatorChangeStuck", 31, STORE, "Scaling"))
                .contains("cart-big-0");
        incident.fix(Map.of());
        incident.awaitEnd();
    }

    @Test
    void drainWaits() {
        drain(NODE);

        assertThat(incident.awaitAlert("StatorDrainsBlocked", 51, STORE, "PodNotReady", NODE))
                .contains(host);
        assertThat(cart.mayEvict(OTHER)).isFalse();
        incident.fix(Map.of("HOST", host));
        incident.awaitEnd("StatorNodeDown");
        Eventually.byKubectl("the next eviction").until(() -> cart.mayEvict(OTHER));
    }

    @Test
    void backupFails() {
        installed.machine().load(Images.command());
        Bucket.start(installed, "bucket").writeSecret(kubectl, "wrong");
        kubectl.apply(MANIFEST
                + Manual.BACKUP
                        .section("Set up backups")
                        .block("yaml")
                        .replace("0 3 * * *", "0 3 29 2 *")
                        .indent(2));
        kubectl.awaitObject("cronjob/cart-backup");
        kubectl.run("create", "job", "--from=cronjob/cart-backup", "nightly");
        cart.awaitMessage("BackedUp", "BackupFailed", "refuses the credentials");
        incident = new Incident(prometheus, kubectl);

        assertThat(incident.awaitAlert("StatorBackupFailed", 16, STORE, "BackupFailed"))
                .contains("credentials");
        incident.fix(Map.of("NEW_ID", "tester", "NEW_KEY", Bucket.SECRET_KEY));
        incident.awaitEnd();
    }

    @Test
    void linkIsDownAndACertificateExpiresAndDeletedStoresCauseNoAlert(@TempDir Path directory) {
        Kubectl inEu = installed.openNamespace("eu");
        makeCertificate(directory, "-90d");
        inEu.run(
                "create",
                "secret",
                "generic",
                "cart-own",
                "--from-file=tls.crt",
                "--from-file=tls.key",
                "--from-file=ca.crt=tls.crt");
        Incident expiry = new Incident(prometheus, inEu);
        KubernetesStore eu = KubernetesStore.withoutClient(
                inEu, KubernetesStore.ONE_NODE + "  tls: {type: UserManaged, secretName: cart-own}\n");
        KubernetesStore us = KubernetesStore.withoutClient(installed.openNamespace("us"), KubernetesStore.ONE_NODE);
        eu.awaitReady();
        us.awaitReady();
        RegionsIT.link(eu, us);

        Incident link = new Incident(prometheus, inEu);
        us.patch("{stopped: true}");
        assertThat(link.awaitAlert("StatorLinkBehind", 15, "eu/cart", "for us")).contains("us Unreachable");
        link.assertLogged(OTHER, "a link is down");
        Runbook.at("a-link-that-is-behind").run(us.kubectl(), 1, Map.of());
        assertThat(expiry.awaitAlert("StatorCertificateEnds", 62, "eu/cart")).contains("cart-own");
        makeCertificate(directory, "-1d");
        expiry.fix(Map.of());
        expiry.awaitEnd("StatorLinkBehind");

        Incident deletion = new Incident(prometheus, inEu);
        inEu.run("delete", "kvs/cart");
        us.kubectl().run("delete", "kvs/cart");
        watchFor(Duration.ofMinutes(15));
        deletion.awaitEnd();
    }

    /** Waits for an alert about {@link Runbook#NODE}, which the dashboard must name too. */
    private String awaitNodeAlert(String name, String cause) {
        String check = incident.awaitAlert(name, 15, STORE, NODE, cause);
        assertThat(dashboard.health()).isNotEqualTo("Well");
        assertThat(dashboard.table("Nodes with a fault")).contains(NODE);
        return check;
    }

    private void replaceDisk(String... tolerated) {
        replaceDiskOf(NODE);
        incident.awaitEnd(tolerated);
    }

    private void replaceDiskOf(String node) {
        Map<String, KubernetesStore.Start> before = cart.starts();
        Runbook.replaceDisk(kubectl, node);
        cart.awaitReplacement(node, before);
        cart.awaitCondition("FullyReplicated", "status", "True");
    }

    /** Deletes pods that cannot start again, since their host is cordoned. */
    private void takeDown(String... pods) {
        kubectl.script("kubectl cordon " + host + "; kubectl delete pod --grace-period=1 " + String.join(" ", pods));
    }

    private void drain(String pod) {
        Eventually.byKubectl("an open budget").until(() -> cart.mayEvict(pod));
        kubectl.run(
                "drain", host, "--delete-emptydir-data", "--pod-selector=statefulset.kubernetes.io/pod-name=" + pod);
    }

    private void stopOperator() {
        installed.operator().run("scale", "deployment/stator-operator", "--replicas=0");
        Eventually.inKubernetes("the end of the operator").until(installed::operatorPods, List::isEmpty);
    }

    /** Sends requests until the client pod has the file {@code /tmp/NAME.stop}. Each round has new connections. */
    private void startRequests(String name, String options) {
        String keys = options.contains("--parallel") ? name + "-[1-2000]" : "tea-[1-10]";
        String loop = """
                until [ -e /tmp/%s.stop ]; do
                  curl -s --cacert /ca/ca.crt --connect-timeout 1 -m 5 %s '%s' || sleep 0.1
                done
                """.formatted(name, options, cart.client().url(keys));
        cart.client()
                .exec("sh", "-c", "exec >/dev/null 2>&1 </dev/null; sh -c \"$1\" &", "start", loop)
                .orFail();
    }

    /** Lets this much of the rules' time pass, in which no alert may fire. */
    private void watchFor(Duration time) {
        Eventually.inKubernetes("a time without alerts")
                .failFast(() -> assertThat(prometheus.query("ALERTS{alertstate='firing'}"))
                        .isEmpty())
                .during(time.dividedBy(Prometheus.DIVISOR))
                .until(() -> true);
    }

    private void assertReportHasNoSecretAndNoValue() {
        Runbook.at("report-a-bug").run(kubectl, 0, Map.of());
        JsonNode key = kubectl.json("secret/cart-ca-key").get("data").iterator().next();
        assertThat(kubectl.script("tar xzOf stator-report.tar.gz"))
                .contains("stator_peer_fault", "a node is down peer=" + NODE, "operator starts", "\"storeId\"")
                .doesNotContain("PRIVATE KEY", key.asText(), "tea-1");
    }

    /** Writes {@code tls.crt} and {@code tls.key}, valid for 92 days, where commands run. */
    private void makeCertificate(Path directory, String since) {
        new Shell(directory)
                .run(List.of("sh", "-ec", """
                rm -f store.p12
                keytool -genkeypair -keyalg EC -keystore store.p12 -storepass secret -dname CN=cart -ext bc:c \
                  -ext san=dns:cart.eu.svc -startdate %s -validity 92
                openssl pkcs12 -in store.p12 -passin pass:secret -nokeys | openssl x509 > tls.crt
                openssl pkcs12 -in store.p12 -passin pass:secret -nocerts -nodes | openssl pkey > tls.key
                """.formatted(since)), Eventually.GUARD_SECONDS)
                .orFail();
        installed.machine().copy(directory.resolve("tls.crt"));
        installed.machine().copy(directory.resolve("tls.key"));
    }
}
