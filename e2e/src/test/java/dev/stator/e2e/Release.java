package dev.stator.e2e;

import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A released version, from the history of this repository. */
public record Release(String commit) {
    public static final Release FIRST = new Release("18b957b");
    static final Release THIRD = new Release("139007c");
    static final Release FOURTH = new Release("1600f8c");
    public static final Release FIFTH = new Release("c6b4fc2");
    public static final Release SIXTH = new Release("b46ec85");
    public static final Release LAST = new Release("661c68f");

    private static final int BUILD_SECONDS_MAX = 900;

    /** Builds the program alone: no tests, checks, images, documentation, or archives for a quicker start. */
    private static final String BUILD = """
            set -e
            unset STATOR_IMAGE_BASE
            ./mvnw -q -B -ntp -T1 package -pl cli -am -Dmaven.test.skip -Dcompiler.checks=-proc:none \
                -Denforcer.skip -Dmaven.antrun.skip -Dstator.archive.skip
            cp -r cli/src/main/launcher cli/target
            touch cli/target/stator.built
            """;

    boolean hasPatches() {
        return !List.of(FIRST, THIRD, FOURTH).contains(this);
    }

    boolean hasRenewals() {
        return hasPatches() && !equals(FIFTH);
    }

    /** Writes the sources into a directory. Without the commit in git, the test is skipped. */
    public void checkOut(Path directory) {
        Shell repository = new Shell(Path.of(".."));
        assumeThat(repository.bash("git cat-file -e " + commit, 60).exit())
                .as("git does not have the commit " + commit + ": that release is not tested")
                .isZero();
        repository
                .bash("git archive " + commit + " | tar x -C '" + directory + "'", 60)
                .orFail();
    }

    /** Returns a built checkout: the one that {@code -Drelease.COMMIT} names, or one that is kept in {@code target}. */
    public Path built() throws IOException {
        String given = System.getProperty("release." + commit);
        if (given != null) {
            return Path.of(given);
        }
        Path checkout = Path.of("target", "release-" + commit).toAbsolutePath();
        if (!Files.exists(checkout.resolve("cli/target/stator.built"))) {
            checkOut(Files.createDirectories(checkout));
            new Shell(checkout).bash(BUILD, BUILD_SECONDS_MAX).orFail();
        }
        return checkout;
    }
}
