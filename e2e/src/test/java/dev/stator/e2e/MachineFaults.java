package dev.stator.e2e;

import static org.assertj.core.api.Assumptions.assumeThat;

import dev.stator.testkit.Eventually;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;

/**
 * Injects faults of a machine into single nodes: a wrong wall clock, and failing or slow fsyncs. The library {@code
 * faults.c} intercepts calls of the processes to the C library; the product itself has no code for this. Needs Linux
 * and a C compiler.
 */
public final class MachineFaults {
    private static final int NODES = 5;
    private static final int AHEAD = 0;
    private static final int DRIFT = 8;
    private static final int FAILING = 16;
    private static final int FAILED = 24;
    private static final int DELAY = 32;
    private static final int BYTES = 48;

    private final Path library;
    private final Path orders;

    private MachineFaults(Path library, Path orders) {
        this.library = library;
        this.orders = orders;
    }

    /** Builds the library in this directory, for the nodes of {@link Cluster#FIVE}. */
    public static MachineFaults in(Path directory) throws IOException {
        MachineFaults faults = new MachineFaults(directory.resolve("libfaults.so"), directory.resolve("faults"));
        Shell shell = new Shell(directory);
        if (shell.bash("[ $(uname) = Linux ] && command -v cc", Eventually.GUARD_SECONDS)
                        .exit()
                == 0) {
            try (InputStream text = Objects.requireNonNull(MachineFaults.class.getResourceAsStream("faults.c"))) {
                Files.copy(text, directory.resolve("faults.c"));
            }
            shell.bash("cc -std=c23 -shared -fPIC -O2 -o libfaults.so faults.c -ldl", Eventually.GUARD_SECONDS)
                    .orFail();
            Files.createDirectory(faults.orders);
            for (int node = 0; node < NODES; node++) {
                Files.write(faults.orders.resolve("cart-std-" + node), new byte[BYTES]);
            }
        }
        return faults;
    }

    public Path library() {
        return library;
    }

    public void assumePossible() {
        assumeThat(Files.exists(library))
                .as("wrong clocks and failing or slow fsyncs need Linux and a C compiler, cc")
                .isTrue();
    }

    /** Returns the environment variables that the cluster's processes need. */
    Map<String, String> variables() {
        return Files.exists(library)
                ? Map.of("LD_PRELOAD", library.toString(), "STATOR_TEST_FAULTS", orders.toString())
                : Map.of();
    }

    /** Sets the node's wall clock ahead of the machine's by this time, or behind it if the time is negative. */
    void wallClockIsAhead(String node, Duration time) throws IOException {
        write(node, AHEAD, time.toNanos());
    }

    /**
     * Lets the node's wall clock run too fast by this share, counted from the node's start. With -1 the clock stands
     * still.
     */
    void wallClockDrifts(String node, double share) throws IOException {
        write(node, DRIFT, Math.round(share * 1e9));
    }

    /** Lets the node's next {@code count} fsyncs fail with EIO. Later ones succeed. */
    void fsyncsFail(String node, int count) throws IOException {
        write(node, FAILING, count);
    }

    /** Lets each further fsync of the node take longer by this time. */
    void fsyncsAreDelayed(String node, Duration time) throws IOException {
        write(node, DELAY, time.toNanos());
    }

    /** Returns how many fsyncs of the node have failed. */
    long failedFsyncs(String node) throws IOException {
        try (FileChannel file = FileChannel.open(orders.resolve(node), StandardOpenOption.READ)) {
            ByteBuffer number = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.nativeOrder());
            file.read(number, FAILED);
            return number.flip().getLong();
        }
    }

    private void write(String node, int at, long number) throws IOException {
        try (FileChannel file = FileChannel.open(orders.resolve(node), StandardOpenOption.WRITE)) {
            ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES)
                    .order(ByteOrder.nativeOrder())
                    .putLong(number);
            file.write(bytes.flip(), at);
        }
    }
}
