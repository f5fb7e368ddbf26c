package dev.stator.operator.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.testkit.ManualPage;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The examples of a store's spec in the manual are valid as they are written. */
class ManualTest {
    @Test
    void manifestOfTheInstallationIsAccepted() {
        assertThat(Manifest.load(ManualPage.of("operate/INSTALL.md").block("yaml")))
                .isInstanceOf(Manifest.Loaded.class);
    }

    @Test
    void everyExampleIsAccepted() {
        List<String> examples = Stream.of("SECURITY", "MONITORING", "PODS", "REGIONS", "BACKUP", "RESTORE")
                .flatMap(page -> ManualPage.of("operate/" + page + ".md").blocks("yaml").stream())
                .toList();

        assertThat(examples).hasSizeGreaterThanOrEqualTo(9);
        for (String example : examples) {
            String pools = example.contains("nodePools:") ? "" : "nodePools: [{name: std, replicas: 3}]\n";
            String spec = (pools + example).indent(2);
            assertThat(Manifest.load("""
                            apiVersion: stator.dev/v1alpha1
                            kind: KeyValueStore
                            metadata: {name: cart}
                            spec:
                            """ + spec)).isInstanceOf(Manifest.Loaded.class);
        }
    }
}
