package dev.stator.e2e.soak;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.e2e.Release;
import dev.stator.e2e.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code e2e/soak} on a small store, as a user does. */
@Tag("long")
@Tag("alone")
class SoakIT {
    private static final int SECONDS_MAX = 1_800;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void storesKeepTheirPromisesThroughAnUpgradeAndEveryFault() throws IOException {
        Shell.Result result = soak("--minutes 8 --gigabytes 0.1").orFail();

        assertThat(result.err()).contains("deleted");
        assertThat(result.out()).contains("PASSED").doesNotContain("the network is not cut");
        assertThat(result.out()).containsPattern("resident heap: \\d").containsPattern("outside of the heap: \\d");
        assertThat(result.out())
                .contains(Stream.of(Fault.values()).map(Fault::word).toList());
    }

    @Test
    void lostTouchesDeletesAndSiblingsAreFoundInRequestsAndInBothStores() throws IOException {
        Shell.Result result =
                soak("--minutes 1 --gigabytes 0.01 --faults pause --mutants lost-touch,lost-delete,lost-sibling");

        assertThat(result.exit()).isOne();
        assertThat(line(result, Finding.WRONG_EXPIRY)).contains("in requests");
        assertThat(line(result, Finding.RETURNED)).contains("in requests", "in the main store", "in the linked store");
        assertThat(line(result, Finding.LOST)).contains("in " + SharedKey.SOURCE);
    }

    @Test
    void staleBackupIsFoundInItsRestore() throws IOException {
        Shell.Result result = soak("--minutes 1 --gigabytes 0.01 --faults backup --mutants stale-backup");

        assertThat(result.exit()).isOne();
        assertThat(line(result, Finding.LOST)).matches("(\\d+) .*: \\1 in the restored backup");
    }

    private Shell.Result soak(String options) throws IOException {
        Shell shell = new Shell(Path.of(".."));
        shell.set("STATOR_SOAK_RELEASE", Release.LAST.built().toString());
        List<String> words = new ArrayList<>(List.of("e2e/soak", "--dir", directory.toString()));
        words.addAll(List.of(options.split(" ", -1)));
        Shell.Result result = shell.run(words, SECONDS_MAX);
        System.out.println(result.err() + result.out());
        return result;
    }

    private static String line(Shell.Result result, Finding finding) {
        return result.out()
                .lines()
                .filter(line -> line.contains(finding.summary()))
                .findFirst()
                .orElseThrow();
    }
}
