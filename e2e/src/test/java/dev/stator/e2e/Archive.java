package dev.stator.e2e;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The program as the build packs it: {@code cli/target/stator-VERSION.tar.gz}. */
final class Archive {
    private static final String SUFFIX = ".tar.gz";

    private Archive() {}

    /** Returns the folder that has the launcher. */
    static Path unpackInto(Path directory) throws IOException {
        Path target = Path.of("../cli/target").toRealPath();
        try (DirectoryStream<Path> archives = Files.newDirectoryStream(target, "stator-*" + SUFFIX)) {
            for (Path archive : archives) {
                new Shell(directory)
                        .run(List.of("tar", "xzf", archive.toString()), 120)
                        .orFail();
                return directory.resolve(archive.getFileName().toString().replace(SUFFIX, ""));
            }
        }
        throw new AssertionError("no archive in " + target + ": ./mvnw package -Parchive");
    }
}
