package dev.stator.e2e.k8s;

import dev.stator.testkit.ManualPage;

/** The production manifest of docs/operate/SIZING.md. */
final class Production {
    private Production() {}

    static String manifest() {
        return ManualPage.of("examples/production.yaml").text();
    }

    /** Lets the pods fit a host without zones, and meet the {@link CompanyPolicies}. Only a test begins a backup. */
    static String forOneSmallHost() {
        return manifest()
                        .replace("requests: {cpu: 4, memory: 24Gi}", "requests: {cpu: 25m, memory: 256Mi}")
                        .replace("size: 500Gi", "size: 1Gi")
                        .replaceFirst("storageClassName: .*", "")
                        .replace("    template:\n", "    template:\n      " + KubernetesStore.QUICK_START + "\n")
                        .replace("DoNotSchedule", "ScheduleAnyway")
                        .replace("0 3 * * *", "0 3 29 2 *")
                + Manual.PLATFORM
                        .section("Labels and annotations")
                        .block("yaml")
                        .replace("spec:\n", "");
    }
}
