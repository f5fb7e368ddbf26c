package dev.stator.e2e.k8s;

import dev.stator.e2e.MachineFaults;
import dev.stator.e2e.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Injects faults of a host into single nodes: signals, and those of {@link MachineFaults}. The orders for that library
 * are a file on the node's volume, so such a fault ends when the disk is replaced.
 */
record PodFaults(Machine machine, Kubectl kubectl) {
    private static final String ORDERS = "/data/lost+found"; // a new node refuses a volume with any other file

    /** The part of a pool that loads the library. */
    static final String TEMPLATE = """
            template: {patch: {spec: {volumes: [{name: faults, configMap: {name: faults}}], containers: [{name: node, \
            volumeMounts: [{name: faults, mountPath: /faults}], env: [\
            {name: LD_PRELOAD, value: /faults/libfaults.so}, {name: TEST_FAULTS_FILE, value: %s}, \
            {name: JAVA_TOOL_OPTIONS, value: '%s'}]}]}}}\
            """.formatted(ORDERS, Shell.QUICK_START);

    private static final int AHEAD = 0;
    private static final int FAILING = 2;
    private static final int DELAY = 4;
    private static final int USED = 5;

    /** Finds the Java process of a pod by the pod's UID in its mounts. */
    private static final String SIGNAL = """
            for mounts in $(grep -ls $1 /proc/[0-9]*/mountinfo); do
              process=${mounts%/mountinfo}
              if grep -qsx java $process/comm; then kill -$2 ${process#/proc/}; exit; fi
            done
            exit 1
            """;

    static PodFaults install(Machine machine, Kubectl kubectl, Path directory) throws IOException {
        MachineFaults built = MachineFaults.in(directory);
        built.assumePossible();
        machine.copy(built.library());
        kubectl.run("create", "configmap", "faults", "--from-file=libfaults.so");
        return new PodFaults(machine, kubectl);
    }

    void signal(String pod, String signal) {
        machine.run(List.of("sh", "-c", SIGNAL, "signal", uid(pod), signal)).orFail();
    }

    /** Kills the node's process whenever it has been ready for this long, until the pod is replaced. */
    void killAgainAndAgain(String pod, Duration lifetime) {
        String loop = """
                (while [ -d /var/lib/kubelet/pods/$1 ]; do
                  sh -c "$2" signal $1 0 && kubectl -n %s wait pod/%s --for=condition=Ready && sleep %d &&
                    sh -c "$2" signal $1 KILL
                  sleep 3
                done) >/dev/null 2>&1 </dev/null &
                """.formatted(kubectl.namespace(), pod, lifetime.toSeconds());
        machine.run(List.of("sh", "-c", loop, "loop", uid(pod), SIGNAL)).orFail();
    }

    private String uid(String pod) {
        return kubectl.json("pod/" + pod).at("/metadata/uid").asText();
    }

    void clockIsAhead(String pod, Duration time) {
        order(pod, AHEAD, time.toNanos());
    }

    void fsyncsFail(String pod) {
        order(pod, FAILING, Integer.MAX_VALUE);
    }

    void fsyncsAreDelayed(String pod, Duration time) {
        order(pod, DELAY, time.toNanos());
    }

    void diskIsUsed(String pod, int percent) {
        order(pod, USED, percent);
    }

    /** Lowers the CPU limit of a running pod, which its successor does not inherit. */
    void throttle(String pod, String cpu) {
        kubectl.run(
                "patch",
                "pod",
                pod,
                "--subresource=resize",
                "-p",
                "spec: {containers: [{name: node, resources: {limits: {cpu: " + cpu + "}}}]}");
    }

    private void order(String pod, int index, long number) {
        StringBuilder bytes = new StringBuilder();
        for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) { // little-endian
            bytes.append("\\%03o".formatted(number >>> shift & 0xff));
        }
        kubectl.run(
                "exec",
                pod,
                "--",
                "sh",
                "-c",
                "printf '" + bytes + "' | dd of=" + ORDERS + " bs=8 conv=notrunc seek=" + index);
    }
}
