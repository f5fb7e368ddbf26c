package dev.stator.e2e.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.stator.testkit.Eventually;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Drains, replaces and kills the machines of the README's store, which has local disks in three zones (FAILURES 163 to
 * 168). A client without retries and the Java client work through the Service. Each test has a cluster of its own.
 */
@Tag("long")
@Tag("alone")
@OnKubernetes
@Isolated
@SuppressWarnings("NullAway.Init") // each test starts its own store
class MachinesIT {
    private static final List<String> MACHINES = List.of("a1", "b1", "c1");

    private K3sMachines machines;
    private Installation installed;
    private KubernetesStore cart;
    private Kubectl kubectl;
    private Load plain;
    private JavaLoad java;

    @BeforeEach
    void startCluster() {
        machines = K3sMachines.start(MACHINES.toArray(new String[0]));
        installed = Installation.open(machines);
        kubectl = installed.shop();
    }

    @AfterEach
    void stopCluster() {
        if (installed != null) {
            installed.close();
        }
    }

    @Test
    void allMachinesAreReplacedWithTheirDisksAndNoRequestFails() {
        startStore(Manual.manifest(), 200);
        machines.add("a2", "b2", "c2");

        for (String old : MACHINES) {
            String pod = podsOn(old).get(0);
            long begun = System.nanoTime();
            machines.drain(old);
            measured("the drain of " + old + " has ended", begun);
            machines.destroy(old);
            kubectl.run("delete", "node", old);
            Runbook.replaceDisk(kubectl, pod);
            Eventually.inKubernetes("the empty pod").until(() -> cart.isReady(pod));
        }
        cart.awaitReady();

        assertNothingLost();
        assertThat(plain.stop().failedAttempts()).isEmpty();
        assertThat(cart.resource().at("/status/members").findValuesAsText("zone"))
                .containsExactlyInAnyOrder("a", "b", "c");
    }

    @Test
    @SuppressWarnings("try")
    void podThatIsCutOffLeavesTheServiceAndHoldsUpDrainsOfOtherMachines() {
        startStore(Manual.manifest(), 1);
        String pod = podsOn("a1").get(0);
        cart.awaitCondition("FullyReplicated", "status", "True");

        try (NetworkCut cut = new NetworkCut(machines, cart, pod)) {
            long begun = System.nanoTime();
            cart.awaitOutOfService(pod);
            assertThat(measured("the pod has left the Service", begun)).isLessThan(Duration.ofSeconds(45));
            cart.awaitMessage("Degraded", "NodesCutOff", pod);
            assertThat(cart.client().secondsOfRefusal(pod)).isLessThan(1);

            List<String> failedBefore = plain.awaitMore().failedAttempts();
            assertThat(machines.drain("b1", 20).err()).contains("disruption budget");
            assertThat(plain.awaitMore().failedAttempts()).isEqualTo(failedBefore);
            kubectl.run("uncordon", "b1");
        }
        cart.awaitAllInService();
        cart.awaitCondition("EvictionAllowed", "status", "True");
        assertNothingLost();

        kubectl.run("-n", "kube-system", "scale", "deployment/coredns", "--replicas=0");
        kubectl.run("-n", "kube-system", "wait", "--for=delete", "pod", "-l", "k8s-app=kube-dns", Kubectl.TIMEOUT);
        kubectl.run("delete", "pod", pod);
        cart.awaitMessage("Degraded", "NodesCutOff", pod);
        cart.awaitOutOfService(pod);
        assertThat(cart.mayEvict(podsOn("b1").get(0))).isFalse();
        kubectl.run("-n", "kube-system", "scale", "deployment/coredns", "--replicas=1");
        cart.awaitAllInService();
    }

    @Test
    void deadMachineOfTheOperatorIsReplacedWithoutAPersonAndItsZoneIsUsedAgain() {
        startStore(Manual.manifest(), 20);
        String dead = machineOfOperator();
        String pod = podsOn(dead).get(0);

        machines.destroy(dead);
        long begun = System.nanoTime();
        cart.awaitCondition("Degraded", "status", "True");
        assertThat(measured("another operator has reported", begun)).isLessThan(Duration.ofMinutes(2));
        kubectl.run("delete", "node", dead);
        cart.awaitMessage("Degraded", "NodesNotReady", "its volume is on host " + dead + ", whose Node is deleted");
        cart.awaitMessage("Degraded", "NodesNotReady", "kubectl delete pvc data-" + pod);

        cart.patch("{replaceLostDisksAfter: 20s}");
        cart.awaitEvents("ReplacingLostDisk", "DiskReplaced");
        cart.awaitReady();
        cart.awaitMessage("SpreadOverZones", "TooFewZones", "1024 partitions");

        machines.add(dead.charAt(0) + "2");
        String advice = cart.awaitMessage("SpreadOverZones", "ZoneUnused", "replace the disk of");
        String crowded = advice.replaceFirst(".*replace the disk of (\\S+) .*", "$1");
        cart.awaitCondition("EvictionAllowed", "status", "True");
        Runbook.replaceDisk(kubectl, crowded);
        cart.awaitCondition("SpreadOverZones", "status", "True");
        cart.awaitReady();

        assertNothingLost();
    }

    @Test
    void machineWithTwoPodsAndTheOperatorIsDrainedAndThenANewPoolTakesOverTheData() {
        startStore(Manual.manifest().replace("replicas: 3", "replicas: 6, " + KubernetesStore.SMALL_PODS), 20);
        String drained = machineOfOperator();
        assertThat(podsOn(drained)).hasSize(2);

        long begun = System.nanoTime();
        machines.drain(drained);
        measured("the drain of two pods has ended", begun);
        List<String> others =
                MACHINES.stream().flatMap(name -> podsOn(name).stream()).toList();
        assertThat(others).hasSize(4).noneMatch(cart::mayEvict);
        cart.awaitMessage("EvictionAllowed", "PodNotReady", drained + ", which is cordoned");
        assertThat(measured("another operator has reported", begun)).isLessThan(Duration.ofMinutes(2));
        assertThat(others).noneMatch(cart::mayEvict);
        kubectl.run("uncordon", drained);
        kubectl.script(Manual.DRAINS.section("Wait for the store").block("bash"));

        machines.add("a2", "b2", "c2");
        kubectl.run("label", "nodes", "a2", "b2", "c2", "generation=2");
        kubectl.script(Manual.DRAINS.section("Move to a new pool").block("bash"));
        assertThat(cart.pods()).containsExactly("cart-gen2-0", "cart-gen2-1", "cart-gen2-2");
        for (String old : MACHINES) {
            machines.drain(old);
            machines.destroy(old);
        }

        assertNothingLost();
        assertThat(plain.stop().failedAttempts()).isEmpty();
    }

    private void startStore(String manifest, int megabytes) {
        kubectl.apply(Manual.clientManifest(installed.clientImage())
                .replace("spec:\n", "spec:\n  nodeName: " + K3sMachines.CONTROL_PLANE + "\n"));
        cart = KubernetesStore.withoutClient(kubectl, manifest);
        cart.awaitReady();
        java = JavaLoad.start(installed, cart, megabytes);
        plain = Load.paced(cart.client(), "plain");
    }

    private void assertNothingLost() {
        java.stopAndAssertNothingFailed();
        plain.assertReadable(plain.stop(), cart.client());
    }

    private String machineOfOperator() {
        return installed.operatorPods().get(0).at("/spec/nodeName").asText();
    }

    private List<String> podsOn(String machine) {
        return cart.objects("pod").stream()
                .filter(pod -> pod.at("/spec/nodeName").asText().equals(machine))
                .map(pod -> pod.at("/metadata/name"))
                .map(JsonNode::asText)
                .toList();
    }

    private static Duration measured(String what, long begunNanos) {
        Duration after = Duration.ofNanos(System.nanoTime() - begunNanos);
        System.out.println("measured: " + what + " after " + after.toSeconds() + " s");
        return after;
    }
}
