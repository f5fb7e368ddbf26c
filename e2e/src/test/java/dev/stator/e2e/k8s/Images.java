package dev.stator.e2e.k8s;

import dev.stator.e2e.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;

/**
 * The images of this checkout as files. The build writes them if the environment names a base image; otherwise this
 * class runs the build again.
 */
final class Images {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final int BUILD_SECONDS_MAX = 900;
    private static final String BUILD = "./mvnw -q -B -ntp package -Pimages -Dmaven.test.skip=true -am -pl ";

    private Images() {}

    static List<Path> built() {
        return built(ROOT);
    }

    /** Returns the images of a checkout. */
    static List<Path> built(Path root) {
        List<Path> images = List.of(
                root.resolve("node/target/stator-node.tar"), root.resolve("operator/target/stator-operator.tar"));
        build(root, "node,operator", images);
        return images;
    }

    /** Returns the image of the command, which only backups and restores need. */
    static Path command() {
        Path image = ROOT.resolve("cli/target/stator-cli.tar");
        build(ROOT, "cli", List.of(image));
        return image;
    }

    private static void build(Path root, String modules, List<Path> images) {
        if (!images.stream().allMatch(Images::isNewerThanItsJar)) {
            new Shell(root)
                    .run(List.of("sh", "-c", BUILD + modules), BUILD_SECONDS_MAX)
                    .orFail();
        }
    }

    private static boolean isNewerThanItsJar(Path image) {
        if (!Files.exists(image)) {
            return false;
        }
        String artifact = image.getFileName().toString().replace(".tar", "");
        try (var jars = Files.newDirectoryStream(image.resolveSibling("."), artifact + "-*.jar")) {
            FileTime built = Files.getLastModifiedTime(image);
            for (Path jar : jars) {
                if (Files.getLastModifiedTime(jar).compareTo(built) > 0) {
                    return false;
                }
            }
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
