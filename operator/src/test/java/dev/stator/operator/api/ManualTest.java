package dev.stator.operator.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The examples of a store's spec in the manual are valid as they are written. */
class ManualTest {
    private static final Path MANUAL = Path.of("../docs/OPERATIONS.md");
    private static final Pattern EXAMPLE = Pattern.compile("```yaml\n(.*?)```", Pattern.DOTALL);

    @Test
    void everyExampleIsAccepted() throws IOException {
        List<String> examples = EXAMPLE.matcher(Files.readString(MANUAL)
                        + Files.readString(MANUAL.resolveSibling("REGIONS.md"))
                        + Files.readString(MANUAL.resolveSibling("BACKUP-KUBERNETES.md")))
                .results()
                .map(found -> found.group(1))
                .toList();

        assertThat(examples).hasSizeGreaterThanOrEqualTo(3);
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
