package dev.stator.e2e.k8s;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The production manifest of docs/SIZING.md. */
final class Production {
    private Production() {}

    static String manifest() {
        try {
            return Files.readString(Path.of("..", "docs", "examples", "production.yaml"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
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
                + Readme.ofPlatform("Labels and annotations").get(0).replace("spec:\n", "");
    }
}
