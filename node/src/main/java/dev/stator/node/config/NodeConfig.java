package dev.stator.node.config;

import dev.stator.node.http.StoreDescription;
import dev.stator.node.kernel.Lifetimes;
import dev.stator.node.kernel.StoreSettings;
import dev.stator.ring.change.RebalanceSettings;
import dev.stator.ring.link.LinksDocument;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a node, read once from a properties file or from environment variables. The variable of {@code
 * maxValueBytes} is {@code STATOR_MAX_VALUE_BYTES}, and that of {@code http.port} is {@code STATOR_HTTP_PORT}. A node
 * does not start with unknown keys or invalid values, and lists all of them.
 *
 * <p>The keys, with their defaults in parentheses:
 *
 * <ul>
 *   <li>name, store, zone: the node's name, its store's name, its failure domain (the name)
 *   <li>clusterId: the id of the cluster; the node refuses a data directory of another one
 *   <li>host: the name or address at which clients and other nodes reach this node (127.0.0.1)
 *   <li>bind: the address to listen on (127.0.0.1)
 *   <li>http.port, internode.port, admin.port: the ports for clients, for nodes, and for kubelet and Prometheus (8443,
 *       7000, 9090)
 *   <li>data: the data directory
 *   <li>factor, readQuorum, writeQuorum, quorum, partitions, conflictResolution, durability: the settings that a
 *       store keeps for good (3, 2, 2, Sloppy, 1024, Siblings, Fsync)
 *   <li>maxValueBytes, maxSiblings: the limits of a value and of a key's versions (1048576, 100)
 *   <li>hintBytesMax: the limit of the hints that the node keeps for nodes out of reach (2 GiB)
 *   <li>maxConcurrentTransfers: how many partitions the node copies at a time after a ring change. A higher number is
 *       faster, but slows down requests (2)
 *   <li>targetP99Millis: copies slow down while the recent p99 latency of requests is above this; they never stop (50)
 *   <li>diskCapacityBytes: the limit of the node's files on a shared volume; 0 for the whole volume. The node refuses
 *       more and more kinds of writes at 85, 92 and 95 % (0)
 *   <li>tombstoneMillis, sweepMillis: how long a node remembers a deleted key at least, and the period of the sweeps
 *       after two or three of which it forgets the key; the same on all nodes. Shorter times save disk space after many
 *       deletes. Deletes stay safe, but nodes recognise late retries and old contexts only for this time. Partitions
 *       that have moved away stay for a tenth of the first time, and a day at most. Expired values stay for a 240th
 *       of it, and their sweeps take a 24th of the second time. In a linked store they stay for a tenth of the first
 *       (10 days, 6 hours)
 *   <li>shards: the number of event loops; 0 for one per core. More loops than free cores make the node slower. The
 *       limit is one per 64 MiB of heap (0)
 *   <li>recordCacheBytes: heap for a cache of records, for all shards together (a sixth of the heap)
 *   <li>blockCacheBytes, writeBufferBytes: RocksDB's memory: the block cache, and each of three write buffers (a
 *       quarter and a sixteenth of the heap's size)
 *   <li>lingerMillis: how long a stopping node serves requests after it has reported itself as not ready, so that load
 *       balancers can react (0)
 *   <li>http.certificate, http.key: PEM files of the server certificate and its key, PKCS#8
 *   <li>internode.certificate, internode.key, internode.ca: the PEM files for the internode port, and the authority of
 *       all nodes' certificates
 *   <li>links, link.port: the file that names linked stores, which may be missing, and the port for these stores
 *       (links.json beside internode.ca, 7001)
 * </ul>
 *
 * <p>The file of the {@link RebalanceSettings}, if it exists, overrides maxConcurrentTransfers and targetP99Millis.
 *
 * <p>The system property stator.warmUpMillis limits the warm-up, and 0 turns it off (20000). A shorter limit makes a
 * node ready sooner, and slower for its first clients. It is no key, since older releases refuse unknown keys.
 */
@ForReleasesWithout(Addition.WARM_UP)
public record NodeConfig(
        String name,
        String store,
        String zone,
        StoreSettings settings,
        Lifetimes lifetimes,
        Path data,
        Listeners listeners,
        Limits limits,
        Resources resources,
        RebalanceSettings rebalance,
        MountedFiles files) {

    /** Where the node listens, how long it may warm up first, and how long it listens after it was told to stop. */
    public record Listeners(
            String host,
            String bind,
            int httpPort,
            int internodePort,
            int adminPort,
            int linkPort,
            int warmUpMillis,
            int lingerMillis) {}

    /** What the node refuses to keep. */
    public record Limits(int maxValueBytes, int maxSiblings, long hintBytesMax, long diskCapacityBytes) {}

    /** The threads and the memory that the node takes. */
    public record Resources(int shards, long recordCacheBytes, long blockCacheBytes, long writeBufferBytes) {}

    /** The files that others keep up to date, and that the node reads again while it runs. */
    public record MountedFiles(
            Path httpCertificate,
            Path httpKey,
            Path internodeCertificate,
            Path internodeKey,
            Path internodeCa,
            Path links) {}

    private static final String VARIABLE_PREFIX = "STATOR_";
    private static final String WARM_UP = "stator.warmUpMillis";
    private static final int WARM_UP_MILLIS_MAX = 20_000;
    private static final long LIFETIME_MILLIS_MIN = 1_000;
    private static final long LIFETIME_MILLIS_MAX = 3_650L * 86_400_000;

    /** Lists all errors of a configuration, one per line. */
    public static final class InvalidException extends Exception {
        InvalidException(String source, List<String> problems) {
            super(source + ":\n  " + String.join("\n  ", problems));
        }
    }

    public static NodeConfig read(Path file) throws IOException, InvalidException {
        Properties properties = new Properties();
        try (Reader reader = Files.newBufferedReader(file)) {
            properties.load(reader);
        }
        Map<String, String> values = new HashMap<>();
        properties.forEach((key, value) -> values.put((String) key, ((String) value).strip()));
        return parsed(new Parser(values, UnaryOperator.identity()), file.toString());
    }

    /** @param environment all variables of the process; those without the prefix are ignored */
    public static NodeConfig ofEnvironment(Map<String, String> environment) throws InvalidException {
        Map<String, String> values = new HashMap<>();
        environment.forEach((variable, value) -> {
            if (variable.startsWith(VARIABLE_PREFIX)) {
                values.put(variable, value.strip());
            }
        });
        return parsed(new Parser(values, NodeConfig::variable), "environment");
    }

    /** The environment variable of a key. */
    static String variable(String key) {
        String words = key.replace('.', '_').replaceAll("([a-z])([A-Z])", "$1_$2");
        return VARIABLE_PREFIX + words.toUpperCase(Locale.ROOT);
    }

    private static NodeConfig parsed(Parser parser, String source) throws InvalidException {
        NodeConfig config = parser.config();
        if (!parser.problems.isEmpty()) {
            throw new InvalidException(source, parser.problems);
        }
        return config;
    }

    /** Removes the known keys one by one and collects errors; the remaining keys are unknown. */
    private static final class Parser {
        private final Map<String, String> values;
        private final UnaryOperator<String> spelling;
        private final MemoryShares capacity = MemoryShares.ofThisProcess();
        private final List<String> problems = new ArrayList<>();

        /** @param spelling maps a key to its name in {@code values} and in error messages */
        Parser(Map<String, String> values, UnaryOperator<String> spelling) {
            this.values = values;
            this.spelling = spelling;
        }

        NodeConfig config() {
            String name = text("name", null);
            NodeConfig config = new NodeConfig(
                    name,
                    text("store", null),
                    text("zone", name),
                    settings(),
                    lifetimes(),
                    path("data"),
                    listeners(),
                    limits(),
                    resources(),
                    new RebalanceSettings(
                            integer("maxConcurrentTransfers", 2, 1, RebalanceSettings.TRANSFERS_MAX),
                            integer("targetP99Millis", 50, 1, RebalanceSettings.TARGET_MILLIS_MAX)),
                    files());
            new TreeSet<>(values.keySet()).forEach(key -> problems.add("unknown key " + key));
            return config;
        }

        private Listeners listeners() {
            return new Listeners(
                    text("host", "127.0.0.1"),
                    text("bind", "127.0.0.1"),
                    integer("http.port", 8443, 1, 65535),
                    integer("internode.port", 7000, 1, 65535),
                    integer("admin.port", 9090, 1, 65535),
                    integer("link.port", 7001, 1, 65535),
                    (int) number(WARM_UP, System.getProperty(WARM_UP), WARM_UP_MILLIS_MAX, 0, WARM_UP_MILLIS_MAX),
                    integer("lingerMillis", 0, 0, 60_000));
        }

        private Limits limits() {
            return new Limits(
                    integer("maxValueBytes", 1 << 20, 1, 16 << 20),
                    integer("maxSiblings", 100, 1, 10_000),
                    number("hintBytesMax", 2L << 30, 0, Long.MAX_VALUE),
                    number("diskCapacityBytes", 0, 0, Long.MAX_VALUE));
        }

        private Resources resources() {
            return new Resources(
                    capacity.shards(integer("shards", 0, 0, 256)),
                    number("recordCacheBytes", capacity.recordCacheBytes(), 1 << 20, Integer.MAX_VALUE),
                    number("blockCacheBytes", capacity.blockCacheBytes(), 1 << 20, 1L << 40),
                    number("writeBufferBytes", capacity.writeBufferBytes(), 1 << 20, 1 << 30));
        }

        private MountedFiles files() {
            Path ca = path("internode.ca");
            return new MountedFiles(
                    path("http.certificate"),
                    path("http.key"),
                    path("internode.certificate"),
                    path("internode.key"),
                    ca,
                    Path.of(text(
                            "links", ca.resolveSibling(LinksDocument.FILE_NAME).toString())));
        }

        private StoreSettings settings() {
            String clusterId = text("clusterId", null);
            int factor = integer("factor", 3, 1, 7);
            int readQuorum = integer("readQuorum", 2, 1, 7);
            int writeQuorum = integer("writeQuorum", 2, 1, 7);
            StoreSettings.QuorumMode quorum =
                    choice("quorum", StoreSettings.QuorumMode.SLOPPY, StoreSettings.QuorumMode.values());
            int partitions = integer("partitions", 1024, 1, 1 << 20);
            StoreSettings.ConflictResolution conflicts = choice(
                    "conflictResolution",
                    StoreSettings.ConflictResolution.SIBLINGS,
                    StoreSettings.ConflictResolution.values());
            StoreSettings.Durability durability =
                    choice("durability", StoreSettings.Durability.FSYNC, StoreSettings.Durability.values());
            try {
                return new StoreSettings(
                        clusterId, factor, readQuorum, writeQuorum, quorum, partitions, conflicts, durability);
            } catch (IllegalArgumentException e) {
                problems.add(e.getMessage()); // so nothing reads the settings below
                return new StoreSettings(clusterId, 1, 1, 1, quorum, 1, conflicts, durability);
            }
        }

        private Lifetimes lifetimes() {
            Lifetimes usual = Lifetimes.USUAL;
            long tombstoneMillis =
                    number("tombstoneMillis", usual.tombstoneMillis(), LIFETIME_MILLIS_MIN, LIFETIME_MILLIS_MAX);
            return new Lifetimes(
                    tombstoneMillis,
                    number("sweepMillis", usual.sweepMillis(), LIFETIME_MILLIS_MIN, LIFETIME_MILLIS_MAX),
                    usual.hintMillis(),
                    usual.clockEntriesMax(),
                    Math.min(usual.leftoverMillis(), tombstoneMillis / 10));
        }

        private @Nullable String take(String key) {
            return values.remove(spelling.apply(key));
        }

        private String text(String key, @Nullable String fallback) {
            String value = take(key);
            if (value != null && !value.isEmpty()) {
                return value;
            }
            if (fallback == null) {
                problems.add(spelling.apply(key) + " is missing");
                return "?";
            }
            return fallback;
        }

        private Path path(String key) {
            return Path.of(text(key, null));
        }

        private int integer(String key, int fallback, int least, int most) {
            return (int) number(key, fallback, least, most);
        }

        private long number(String key, long fallback, long least, long most) {
            return number(spelling.apply(key), take(key), fallback, least, most);
        }

        private long number(String name, @Nullable String value, long fallback, long least, long most) {
            if (value == null || value.isEmpty()) {
                return fallback;
            }
            try {
                long number = Long.parseLong(value);
                if (number >= least && number <= most) {
                    return number;
                }
            } catch (NumberFormatException e) {
                problems.add(name + " must be a number, not '" + value + "'");
                return fallback;
            }
            problems.add(name + " must be " + least + ".." + most + ", not " + value);
            return fallback;
        }

        private <E extends Enum<E>> E choice(String key, E fallback, E[] constants) {
            String value = take(key);
            if (value == null || value.isEmpty()) {
                return fallback;
            }
            for (E constant : constants) {
                if (StoreDescription.nameOf(constant).equals(value)) {
                    return constant;
                }
            }
            problems.add(spelling.apply(key) + " must be one of "
                    + String.join(
                            ", ",
                            Arrays.stream(constants)
                                    .map(StoreDescription::nameOf)
                                    .toList())
                    + ", not '" + value + "'");
            return fallback;
        }
    }
}
