package dev.stator.e2e.k8s;

import dev.stator.testkit.ManualPage;

/** The pages and examples of the manual that tests use on Kubernetes. */
final class Manual {
    static final ManualPage BACKUP = ManualPage.of("operate/BACKUP.md");
    static final ManualPage DRAINS = ManualPage.of("operate/DRAINS.md");
    static final ManualPage PLATFORM = ManualPage.of("operate/PLATFORM.md");
    static final ManualPage PODS = ManualPage.of("operate/PODS.md");
    static final ManualPage RESTORE = ManualPage.of("operate/RESTORE.md");
    static final ManualPage RUNBOOK = ManualPage.of("OPERATIONS.md");
    static final ManualPage SCALING = ManualPage.of("operate/SCALING.md");

    private Manual() {}

    /** Returns the README's {@code cart.yaml}. */
    static String manifest() {
        return ManualPage.readme().section("Kubernetes").block("yaml");
    }

    /** Returns the manifest of the example's client pod, with another image that has curl. */
    static String clientManifest(String image) {
        return ManualPage.of("examples/client.yaml").text().replaceFirst("image: \\S+", "image: " + image);
    }
}
