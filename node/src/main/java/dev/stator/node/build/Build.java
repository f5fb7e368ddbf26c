package dev.stator.node.build;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** What Maven has recorded about this build. */
public final class Build {
    public static final String VERSION =
            Objects.requireNonNullElse(Build.class.getPackage().getImplementationVersion(), "development");

    /** The short hash, with {@code -dirty} if files had changed. It is "unknown" in a build without Git. */
    public static final String COMMIT = commit();

    private Build() {}

    private static String commit() {
        try (InputStream in = Build.class.getResourceAsStream("commit.txt")) {
            String text = in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
            return text.isEmpty() ? "unknown" : text;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
