package dev.stator.e2e;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestClassOrder;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Uses one store through the Java client, the command, plain HTTP, the example programs and a gateway. Each test has
 * keys of its own, and leaves all nodes running. The order only saves time: tests that read all keys come first.
 */
@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
class ApiIT {
    private static final String MANIFEST = """
            apiVersion: stator.dev/v1alpha1
            kind: KeyValueStore
            metadata: {name: cart}
            spec:
              partitions: 64
              limits: {maxValueBytes: 16777216}
              nodePools:
              - {name: std, replicas: 3}
            """;

    private Shell shell;
    private Cluster cluster;
    private Path manifest;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        shell = Checkout.shellIn(directory);
        manifest = Files.writeString(directory.resolve("store.yaml"), MANIFEST);
        cluster = Cluster.in(shell, ".stator/cart").withReservedPorts("cart");
        cluster.stator("up", "--detach", "-f", manifest.toString()).orFail();
    }

    @AfterAll
    void stop() throws IOException {
        cluster.close();
        Checkout.removeLinksIn(shell.directory());
    }

    @Nested
    @Order(1)
    class KeyLists extends KeyListCases {
        KeyLists() {
            super(cluster);
        }
    }

    @Nested
    @Order(2)
    class Batches extends BatchCases {
        Batches() {
            super(shell, cluster);
        }
    }

    @Nested
    class Commands extends CommandCases {
        Commands() {
            super(cluster, manifest);
        }
    }

    @Nested
    class Examples extends ExampleCases {
        Examples() {
            super(shell, cluster);
        }
    }

    /** Each of these large requests must end within a timeout, which needs processors to spare. */
    @Nested
    @Tag("alone")
    class LargeObjects extends LargeObjectCases {
        LargeObjects() {
            super(cluster);
        }
    }

    @Nested
    class SharedCart extends SharedCartCases {
        SharedCart() {
            super(cluster);
        }
    }

    @Nested
    class Gateway extends GatewayCases {
        Gateway() {
            super(shell, cluster);
        }
    }
}
