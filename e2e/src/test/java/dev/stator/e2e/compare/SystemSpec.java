package dev.stator.e2e.compare;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One {@code --system}: a name, and the settings that differ from the defaults. */
record SystemSpec(String name, Map<String, String> settings) {
    private static final List<String> CASSANDRA_KEYS = List.of("heap", "memory", "java", "options");
    private static final List<String> STATOR_KEYS =
            List.of("checkout", "durability", "conflicts", "heap", "memory", "java", "options");

    SystemSpec {
        settings = Map.copyOf(settings);
        if (!name.matches("[a-z][a-z0-9-]*")) {
            throw new IllegalArgumentException(
                    "--system needs a name of small letters, digits and hyphens, not '" + name + "'");
        }
        List<String> known = isCassandra(name) ? CASSANDRA_KEYS : STATOR_KEYS;
        for (String key : settings.keySet()) {
            if (!known.contains(key)) {
                throw new IllegalArgumentException("--system " + name + " has no setting '" + key + "'; use " + known);
            }
        }
        require(settings.get("durability"), "Buffered|Fsync", "durability must be Buffered or Fsync");
        require(settings.get("conflicts"), "LastWriteWins|Siblings", "conflicts must be LastWriteWins or Siblings");
        require(settings.get("heap"), "[1-9][0-9]*[mg]", "heap must be a size such as 800m or 2g");
        require(settings.get("memory"), "[1-9][0-9]{0,5}[mg]", "memory must be a size such as 800m or 2g");
    }

    /** Reads {@code NAME[:KEY=VALUE,...]}. A comma belongs to a value unless a word and {@code =} follow it. */
    static SystemSpec parse(String text, String heap) {
        String[] parts = text.split(":", 2);
        Map<String, String> settings = new TreeMap<>();
        for (String setting : parts.length == 1 ? new String[0] : parts[1].split(",(?=[a-z]+=)", -1)) {
            String[] pair = setting.split("=", 2);
            if (pair.length < 2 || settings.put(pair[0], pair[1]) != null) {
                throw new IllegalArgumentException(
                        "--system " + parts[0] + " needs each setting once, as KEY=VALUE, not '" + setting + "'");
            }
        }
        settings.putIfAbsent("heap", heap);
        return new SystemSpec(parts[0], settings);
    }

    boolean isCassandra() {
        return isCassandra(name);
    }

    Path launcher() {
        return absolute(settings.getOrDefault("checkout", Compare.CHECKOUT.toString()))
                .resolve("stator");
    }

    String durability() {
        return settings.getOrDefault("durability", "Buffered");
    }

    String conflicts() {
        return settings.getOrDefault("conflicts", "LastWriteWins");
    }

    /** Returns the home of the nodes' Java. The setting may also name its {@code bin/java}. */
    Path javaHome() {
        return absolute(
                settings.getOrDefault("java", System.getProperty("java.home")).replaceFirst("/bin/java$", ""));
    }

    /** Cassandra's own scripts fix the size of the heap. Stator's heap grows up to it, as in any local store. */
    List<String> javaOptions() {
        String heap = settings.get("heap");
        String all = (isCassandra() ? "-Xms" + heap : "") + " -Xmx" + heap + " " + settings.getOrDefault("options", "");
        return List.of(all.strip().split("\\s+", -1));
    }

    /** Returns the limit of one node's memory, with its page cache. */
    Optional<Long> memoryBytes() {
        return Optional.ofNullable(settings.get("memory"))
                .map(size -> Long.parseLong(size.substring(0, size.length() - 1)) << (size.endsWith("g") ? 30 : 20));
    }

    /** Returns all that a start depends on, in one line. */
    String description() {
        String what = isCassandra() ? "Cassandra" : launcher() + ", " + durability() + ", " + conflicts();
        String memory = settings.containsKey("memory") ? ", " + settings.get("memory") + " of memory" : "";
        return what + memory + ", " + javaHome() + ", " + String.join(" ", javaOptions());
    }

    /** Refuses programs that do not exist, before any system is started. */
    void requirePrograms() {
        for (Path program : List.of(javaHome().resolve("bin/java"), launcher())) {
            if (!Files.isExecutable(program)) {
                throw new IllegalArgumentException("--system " + name + " needs " + program + ", which does not exist");
            }
        }
    }

    private static boolean isCassandra(String name) {
        return name.startsWith("cassandra");
    }

    private static Path absolute(String path) {
        return Path.of(path).toAbsolutePath().normalize();
    }

    private static void require(@Nullable String value, String pattern, String rule) {
        if (value != null && !value.matches(pattern)) {
            throw new IllegalArgumentException(rule + ", not '" + value + "'");
        }
    }
}
