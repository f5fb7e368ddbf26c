package dev.stator.e2e;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Makes commands that copy keys start quickly. The program's own archive of loaded classes has neither the client nor
 * the AWS SDK, and loading them takes most of the time of a small backup.
 */
final class ClassArchive {
    /** Takes the place of {@code java} for the launcher. */
    private static final String JAVA = """
            #!/usr/bin/env bash
            case " $* " in *".Main "backup* | *".Main "restore* | *".Main "export* | *".Main "import*)
              archive=SharedArchiveFile
              [ -f '%2$s' ] || archive=ArchiveClassesAtExit
              set -- "${@/#-XX:SharedArchiveFile=*/-Xshare:auto}"
              set -- -XX:TieredStopAtLevel=1 -Xlog:disable -XX:$archive='%2$s' "$@"
            esac
            exec '%1$s/bin/java' "$@"
            """;

    private ClassArchive() {}

    /** Runs this command once, and lets the later commands of the shell start with the classes that it has loaded. */
    static void useIn(Shell shell, String... command) throws IOException {
        Path realHome = Path.of(System.getProperty("java.home"));
        Path home = shell.directory().resolve("java");
        Path java = Files.createDirectories(home.resolve("bin")).resolve("java");
        Files.writeString(java, JAVA.formatted(realHome, home.resolve("classes.jsa")));
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
        Files.copy(realHome.resolve("release"), home.resolve("release")); // the launcher reads the version here
        shell.set("JAVA_HOME", home.toString());
        shell.stator(command).orFail();
    }
}
