package dev.stator.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Keeps a committed file equal to what a test generates from the code. */
public final class GeneratedFile {
    private static final String REWRITE = "generated.rewrite";

    private GeneratedFile() {}

    /** Returns the command by which a test writes its files again. */
    public static String command(String module, String test) {
        return "./mvnw -pl " + module + " -am test -Dtest=" + test + " -D" + REWRITE + "=true";
    }

    public static void assertCurrent(Path file, String generated, String command) throws IOException {
        if (Boolean.getBoolean(REWRITE)) {
            Files.writeString(file, generated);
        }

        assertThat(Files.readString(file))
                .withFailMessage("%s is stale. Generate it again with: %s", file, command)
                .isEqualTo(generated);
    }
}
