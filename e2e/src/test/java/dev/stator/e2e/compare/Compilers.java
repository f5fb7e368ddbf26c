package dev.stator.e2e.compare;

import dev.stator.e2e.large.Proc;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The JIT compiler threads of some JVMs. On few cores they get almost no time beside a hundred busy threads, so a
 * system can look warm long before it is.
 */
record Compilers(List<Long> pids) {
    private static final int PREFERRED_NICE = -15;

    /** Raises the priority of the threads, and returns whether that is allowed. It usually needs root. */
    boolean prefer() throws IOException, InterruptedException {
        return renice(PREFERRED_NICE);
    }

    void restore() throws IOException, InterruptedException {
        renice(0);
    }

    private boolean renice(int value) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of("renice", Integer.toString(value), "-p"));
        for (long pid : pids) {
            words.addAll(Proc.threads(pid, List.of("CompilerThre")));
        }
        return new ProcessBuilder(words)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start()
                        .waitFor()
                == 0;
    }
}
