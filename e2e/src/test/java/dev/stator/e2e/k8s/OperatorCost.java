package dev.stator.e2e.k8s;

import io.fabric8.kubernetes.client.KubernetesClient;

/**
 * What the operator has used since its start, or between two moments.
 *
 * @param allocatedBytes on the heap
 * @param networkBytes received and sent
 * @param requests to the API server, with the renewals of its Lease
 */
record OperatorCost(double cpuSeconds, double allocatedBytes, double networkBytes, double requests) {
    private static final String DEPLOYMENT = "deployment/stator-operator";

    static OperatorCost now(Installation installed, KubernetesClient client) {
        String metrics = metrics(client);
        String[] device = installed
                .operator()
                .run("exec", DEPLOYMENT, "--", "grep", "eth0", "/proc/net/dev")
                .strip()
                .split("\\s+", -1);
        return new OperatorCost(
                value(metrics, "process_cpu_seconds_total"),
                value(metrics, "jvm_memory_pool_allocated_bytes_total{pool=\"Eden Space\""),
                Double.parseDouble(device[1]) + Double.parseDouble(device[9]),
                value(
                        client.raw("/metrics"),
                        "apiserver_flowcontrol_dispatched_requests_total{flow_schema=\"service-accounts\""));
    }

    static long workingSetBytes(Installation installed) {
        return Memory.workingSetBytes(installed.operator(), DEPLOYMENT);
    }

    private static String metrics(KubernetesClient client) {
        String pod = client.pods()
                .inNamespace(Installation.OPERATOR_NAMESPACE)
                .list()
                .getItems()
                .get(0)
                .getMetadata()
                .getName();
        return client.raw(
                "/api/v1/namespaces/%s/pods/%s:8080/proxy/metrics".formatted(Installation.OPERATOR_NAMESPACE, pod));
    }

    private static double value(String metrics, String series) {
        String line = metrics.lines()
                .filter(each -> each.startsWith(series))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + series));
        return Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1));
    }

    /** Returns the cost of each of the passes since an earlier moment. */
    OperatorCost perPass(OperatorCost before, double passes) {
        return new OperatorCost(
                (cpuSeconds - before.cpuSeconds) / passes,
                (allocatedBytes - before.allocatedBytes) / passes,
                (networkBytes - before.networkBytes) / passes,
                (requests - before.requests) / passes);
    }

    @Override
    public String toString() {
        return "%.2f s of CPU, %.0f MB allocated, %.1f MB on the network, %.0f API requests"
                .formatted(cpuSeconds, allocatedBytes / 1e6, networkBytes / 1e6, requests);
    }
}
