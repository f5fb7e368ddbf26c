package dev.stator.operator.desired;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.Manifest;
import dev.stator.operator.plan.model.Hold;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodPatchTest {
    private static final Platform OPENSHIFT = new Platform("cluster.local", true);

    @Test
    void patchAddsVariablesVolumesAndContainers() {
        PodSpec plain = pod("{}", Platform.DEFAULT, Map.of());

        PodSpec patched = pod("""
                {patch: {spec: {
                  hostAliases: [{ip: 10.0.0.1, hostnames: [proxy]}],
                  terminationGracePeriodSeconds: 90,
                  containers: [
                    {name: logs, image: "logs:1"},
                    {name: node, env: [{name: HTTPS_PROXY, value: proxy}], volumeMounts: [{name: more, \
                mountPath: /more}]}],
                  volumes: [{name: more, emptyDir: {}}]}}}
                """, Platform.DEFAULT, Map.of());

        assertThat(patched.getContainers()).extracting(Container::getName).containsExactly("node", "logs");
        assertThat(patched.getTerminationGracePeriodSeconds()).isEqualTo(90);
        assertThat(patched.getHostAliases()).hasSize(1);
        assertThat(patched.getVolumes()).containsAll(plain.getVolumes()).hasSize(4);
        Container node = patched.getContainers().get(0);
        Container before = plain.getContainers().get(0);
        assertThat(node.getEnv())
                .containsAll(before.getEnv())
                .extracting(EnvVar::getName)
                .contains("HTTPS_PROXY");
        assertThat(node.getVolumeMounts()).containsAll(before.getVolumeMounts()).hasSize(5);
        assertThat(node.getReadinessProbe()).isEqualTo(before.getReadinessProbe());
    }

    @Test
    void jvmCountsTheRequestedProcessors() {
        List<EnvVar> variables =
                pod("{}", Platform.DEFAULT, Map.of()).getContainers().get(0).getEnv();

        // Kubelet fills in only variables that come earlier.
        assertThat(variables).extracting(EnvVar::getName).containsSubsequence("STATOR_SHARDS", "JDK_JAVA_OPTIONS");
        assertThat(javaOptionsBeside("value: -Xlog:gc")).contains("-XX:ActiveProcessorCount=$(STATOR_SHARDS)");
    }

    @Test
    void operatorLeavesOutJavaOptionsThatWouldOverrideTheUsers() {
        assertThat(javaOptionsBeside("value: '-Xlog:gc -XX:+UseParallelGC'"))
                .doesNotContain("MaxGCPauseMillis")
                .contains("ActiveProcessorCount");
        assertThat(javaOptionsBeside("value: '-XX:MaxGCPauseMillis=5 -XX:ActiveProcessorCount=8'"))
                .doesNotContain("MaxGCPauseMillis", "ActiveProcessorCount")
                .contains("AlwaysActAsServerClassMachine");
        assertThat(javaOptionsBeside("valueFrom: {configMapKeyRef: {name: java, key: options}}"))
                .isEqualTo(javaOptionsBeside("value: -Xlog:gc"));
    }

    private String javaOptionsBeside(String userOptions) {
        String variable = "{name: JAVA_TOOL_OPTIONS, " + userOptions + "}";
        String template = "{patch: {spec: {containers: [{name: node, env: [" + variable + "]}]}}}";
        return pod(template, Platform.DEFAULT, Map.of()).getContainers().get(0).getEnv().stream()
                .filter(own -> own.getName().equals("JDK_JAVA_OPTIONS"))
                .findFirst()
                .orElseThrow()
                .getValue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{containers: [{name: node, $patch: delete}]} | the container node cannot be removed",
                "{containers: [{name: node, workingDir: /}]} | workingDir of the container node cannot be changed",
                "{containers: [{name: node, ports: [{containerPort: 1}]}]} | ports of the container node",
                "{containers: [{name: node, env: [{name: STATOR_DATA, value: /tmp}]}]} | STATOR_DATA in env",
                "{containers: [{name: node, env: [{name: STATOR_NEW, value: a}]}]} | the variable STATOR_NEW",
                "{containers: [{name: node, volumeMounts: [{mountPath: /data, name: tmp}]}]} | /data in volumeMounts",
                "{containers: [{name: node, volumeMounts: [{mountPath: /data/db, name: tmp}]}]} | mounted at /data/db",
                "{volumes: [{name: data, emptyDir: {}}]} | the volume data",
                "{volumes: [{name: tls, $patch: delete}]} | tls in volumes",
                "{volumez: []} | spec.volumez",
                "{containers: [{name: logs, imagee: x}]} | spec.containers[1].imagee",
                "{terminationGracePeriodSeconds: soon} | spec.terminationGracePeriodSeconds",
            })
    void patchThatWouldBreakANodeIsRefusedWithTheField(String spec, String message) {
        Optional<Hold> refusal = objects("{patch: {spec: " + spec + "}}", Platform.DEFAULT, Map.of())
                .refusal();

        assertThat(refusal).isPresent();
        assertThat(refusal.get().message()).contains("pool std", message);
    }

    /** Files of existing nodes belong to the operator's user, and another user could not read them. */
    @Test
    void openShiftChoosesTheUserOnlyForNewPools() {
        PodSpec fresh = pod("{}", OPENSHIFT, Map.of());
        StatefulSet older = objects("{}", Platform.DEFAULT, Map.of())
                .statefulSet(store("{}").getSpec().nodePools().get(0), 3);

        assertThat(fresh.getSecurityContext().getRunAsUser()).isNull();
        assertThat(fresh.getSecurityContext().getFsGroup()).isNull();
        assertThat(fresh.getSecurityContext().getRunAsNonRoot()).isTrue();
        assertThat(pod("{}", OPENSHIFT, Map.of("std", older))
                        .getSecurityContext()
                        .getRunAsUser())
                .isEqualTo(65532);
        assertThat(pod("{securityContext: {runAsUser: 7}}", OPENSHIFT, Map.of())
                        .getSecurityContext()
                        .getRunAsUser())
                .isEqualTo(7);
    }

    /** The nodes of a removed pool still hold data. */
    @Test
    void removedPoolKeepsTheAdditionsOfItsPatch() {
        String patch =
                "{patch: {spec: {containers: [{name: logs, image: l}, {name: node, env: [{name: A, value: b}]}]}}}";
        StatefulSet left = objects(patch, Platform.DEFAULT, Map.of())
                .statefulSet(store(patch).getSpec().nodePools().get(0), 3);

        List<Container> containers = LeftPoolTemplate.of(store("{}"), left, "uid", "node:2")
                .getSpec()
                .getContainers();

        assertThat(containers).extracting(Container::getImage).containsExactly("node:2", "l");
        assertThat(containers.get(0).getEnv()).extracting(EnvVar::getName).contains("A", "STATOR_DATA");
    }

    private static PodSpec pod(String template, Platform platform, Map<String, StatefulSet> live) {
        return objects(template, platform, live)
                .statefulSet(store(template).getSpec().nodePools().get(0), 3)
                .getSpec()
                .getTemplate()
                .getSpec();
    }

    private static StoreObjects objects(String template, Platform platform, Map<String, StatefulSet> live) {
        return new StoreObjects(store(template), "uid", "node:1", live, platform);
    }

    private static KeyValueStore store(String template) {
        Manifest.Result read = Manifest.load("""
                apiVersion: stator.dev/v1alpha1
                kind: KeyValueStore
                metadata: {name: cart, namespace: shop, uid: uid}
                spec:
                  nodePools:
                  - name: std
                    replicas: 3
                    template: %s
                """.formatted(template.strip().replace("\n", "\n      ")));
        assertThat(read).isInstanceOf(Manifest.Loaded.class);
        return ((Manifest.Loaded) read).store();
    }
}
