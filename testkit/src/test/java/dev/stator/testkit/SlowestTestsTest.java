package dev.stator.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SlowestTestsTest {
    private static final Instant BEGIN = Instant.parse("2026-01-01T10:00:00Z");

    @TempDir
    Path root;

    @Test
    void slowestClassesOfThisBuildComeFirst() throws IOException {
        report("node", "surefire-reports", "QuickTest", "0.5", BEGIN.plusSeconds(1));
        report("e2e", "failsafe-reports", "SlowIT", "1,061.25", BEGIN.plusSeconds(2));
        report("node", "surefire-reports", "EarlierTest", "9", BEGIN.minusSeconds(1));

        String table = SlowestTests.table(root, BEGIN);

        assertThat(table)
                .isEqualToNormalizingNewlines(
                        "2 test classes took 1062 s together. The slowest:\n 1061.3 s  SlowIT\n    0.5 s  QuickTest\n");
    }

    private void report(String module, String runner, String name, String seconds, Instant written) throws IOException {
        Path folder =
                Files.createDirectories(root.resolve(module).resolve("target").resolve(runner));
        Path file = folder.resolve("TEST-" + name + ".xml");
        Files.writeString(file, "<testsuite xmlns:x=\"y\" name=\"" + name + "\" time=\"" + seconds + "\" tests=\"1\">");
        Files.setLastModifiedTime(file, FileTime.from(written));
    }
}
