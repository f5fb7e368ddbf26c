package dev.stator.operator.desired;

import java.util.List;
import java.util.regex.Pattern;

/**
 * The garbage collector of a node and its settings, for each place where nodes run.
 *
 * <p>No option here has the form {@code -XX:+UseG1GC}. A JVM with two such options does not start, and a user's option
 * may come from a ConfigMap or a file that this code cannot see. The options change the JVM's default instead, which is
 * G1 on a "server class machine" and the serial collector elsewhere.
 */
public enum NodeCollector {
    /** G1, also with one processor or little memory. */
    POD(G1.OPTIONS),

    /** The serial collector, which is the default under a small memory limit. G1 needs more native memory. */
    SMALL_POD,

    /** G1. The young generation has no fixed size, since G1 meets its pause goal by resizing it. */
    LOCAL(G1.OPTIONS),

    /** The serial collector, which needs the least memory and no threads where many nodes share a machine. */
    LOCAL_AMONG_MANY("-XX:+NeverActAsServerClassMachine", "-Xmn24m");

    /**
     * With regions of 4 MiB, a value of 1 MiB does not take two regions of its own. An object that survives one
     * collection is in a cache, so it moves to the old generation at the next.
     */
    private static final class G1 {
        static final String OPTIONS = "-XX:+AlwaysActAsServerClassMachine -XX:MaxGCPauseMillis=20"
                + " -XX:G1HeapRegionSize=4m -XX:MaxTenuringThreshold=1";
    }

    private static final Pattern CHOICE = Pattern.compile("-XX:\\+Use(Serial|Parallel|G1|Z|Shenandoah|Epsilon)GC");

    private final String options;

    NodeCollector(String... options) {
        this.options = String.join(" ", options);
    }

    /** Returns the options of the JVM. A user who names a collector gets none, since they may not suit it. */
    public List<String> options(List<String> userOptions) {
        return userOptions.stream().anyMatch(CHOICE.asPredicate()) ? List.of() : NodeJavaOptions.split(options);
    }
}
