package dev.stator.operator.desired;

import java.util.Arrays;
import java.util.List;

/**
 * Options of a node's JVM, for a pod and for a process on a machine with others. {@link NodeCollector} has those of
 * the garbage collector.
 *
 * <p>The optimizing compiler waits until code runs often. Otherwise a starting node compiles code that runs only once,
 * and several nodes may share few cores. The compiler also inlines less, which halves the time that it needs. The
 * options are chosen on the Java of the images.
 */
public final class NodeJavaOptions {
    public static final List<String> COMMON = List.of(
            "-XX:ReservedCodeCacheSize=64m",
            "-XX:+UseTransparentHugePages", // heap accesses are random, and small pages cost most in virtual machines
            "-XX:+ExitOnOutOfMemoryError", // kubelet, or the supervisor, starts the node again
            "-XX:+IgnoreUnrecognizedVMOptions", // another JVM may lack the following options
            "-XX:Tier4InvocationThreshold=8000",
            "-XX:Tier4MinInvocationThreshold=1500",
            "-XX:Tier4CompileThreshold=24000",
            "-XX:Tier4BackEdgeThreshold=60000",
            "-XX:MaxInlineLevel=9",
            "-XX:FreqInlineSize=150",
            "-XX:InlineSmallCode=800",
            // A key that passes through a key store in memory needs no 10,000 rounds of encryption.
            "-Dkeystore.pkcs12.keyPbeIterationCount=1",
            "-Dio.netty.jfr.enabled=false", // the events are not recorded, and their setup slows down each start
            "-Dio.netty.leakDetection.level=disabled"); // the tests detect leaks in every buffer

    private static final int MEBIBYTE = 1 << 20;
    private static final int HEAP_MEBIBYTES = 256;

    /** The additional heap for each MiB of the largest value. */
    private static final int HEAP_PER_MEBIBYTE = 26;

    private NodeJavaOptions() {}

    /** Splits the value of a variable into options. */
    public static List<String> split(String options) {
        return Arrays.stream(options.split("\\s+", -1))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    /**
     * Returns the heap of a node without other settings. One key with as many large values as are allowed side by side
     * must fit (PROTOCOL rule 13), since the node reads, merges and sends them together.
     *
     * @param maxValueBytes the store's limit on values
     */
    public static int heapMebibytes(int maxValueBytes) {
        return HEAP_MEBIBYTES + HEAP_PER_MEBIBYTE * mebibytesMore(maxValueBytes);
    }

    /** Returns by how many MiB the largest value exceeds 1 MiB. */
    public static int mebibytesMore(int maxValueBytes) {
        return Math.max(0, (maxValueBytes + MEBIBYTE - 1) / MEBIBYTE - 1);
    }
}
