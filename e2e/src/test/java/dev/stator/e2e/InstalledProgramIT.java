package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Unpacks {@code cli/target/stator-VERSION.tar.gz} in a path with spaces, and runs it from another folder with a Java
 * runtime that has no tools of a JDK.
 */
@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class InstalledProgramIT {
    /** Modules that every Java runtime has. The tools of a JDK are in other modules. */
    private static final String RUNTIME_MODULES =
            "java.se,jdk.crypto.ec,jdk.httpserver,jdk.management,jdk.unsupported,jdk.zipfs";

    private static final Pattern TCNATIVE = Pattern.compile("netty-tcnative-.*?-([0-9.]+Final)");

    private Path installed;

    @BeforeAll
    void unpack(@TempDir Path directory) throws IOException {
        installed = Archive.unpackInto(Files.createDirectory(directory.resolve("a folder")));
    }

    @Test
    void tourOfTheReadmeRunsWithARuntimeAndWritesNothingIntoTheInstallation(@TempDir Path directory)
            throws IOException {
        Shell shell = new Shell(directory);
        Path runtime = directory.resolve("runtime");
        Path jlink = Path.of(System.getProperty("java.home"), "bin", "jlink");
        shell.bash(
                        "'" + jlink + "' -J-XX:TieredStopAtLevel=1 --add-modules " + RUNTIME_MODULES
                                + " --output runtime" + " && runtime/bin/java -Xshare:dump",
                        300)
                .orFail();
        shell.set("JAVA_HOME", runtime.toString());
        shell.set("INSTALLED", installed.toString());
        assertThat(runtime.resolve("bin/javac")).doesNotExist();
        shell.bash("chmod -R a-w \"$INSTALLED\" && ln -s \"$INSTALLED\"/* .", 60)
                .orFail();
        Map<String, String> before = files();

        Cluster cluster = Cluster.in(shell, ".stator/cart").withReservedPorts("cart");
        try (cluster) {
            assertThat(Tour.assertWorksIn(shell)).contains("The store 'cart' serves:");
            assertThat(shell.bash("cd \"$INSTALLED\" && ./stator --version", 60)
                            .orFail()
                            .out())
                    .startsWith("stator ");
            assertThat(files()).isEqualTo(before);
        } finally {
            shell.bash("chmod -R u+w \"$INSTALLED\"", 60).orFail(); // so that the folder can be deleted
            Checkout.removeLinksIn(directory);
        }
    }

    @Test
    void nativeLibrariesAreThoseOfLinuxAndMacOsAndTcnativeHasOneVersion() throws IOException {
        List<String> libraries = new ArrayList<>();
        Set<String> tcnative = new TreeSet<>();

        try (Stream<Path> jars = Files.list(installed.resolve("program/lib"))) {
            for (Path jar : jars.toList()) {
                try (ZipFile zip = new ZipFile(jar.toFile())) {
                    zip.stream()
                            .map(ZipEntry::getName)
                            .filter(name -> name.matches(".*\\.(so|dll|jnilib|dylib)"))
                            .forEach(
                                    name -> libraries.add(name.replaceAll("META-INF/native/|-[0-9][0-9.-]*[0-9]", "")));
                }
                TCNATIVE.matcher(jar.getFileName().toString()).results().forEach(found -> tcnative.add(found.group(1)));
            }
        }

        assertThat(tcnative).hasSize(1);
        assertThat(libraries)
                .containsExactlyInAnyOrder(
                        "librocksdbjni-linux64.so",
                        "librocksdbjni-linux-aarch64.so",
                        "librocksdbjni-osx-x86_64.jnilib",
                        "librocksdbjni-osx-arm64.jnilib",
                        "linux/amd64/libzstd-jni.so",
                        "linux/aarch64/libzstd-jni.so",
                        "darwin/x86_64/libzstd-jni.dylib",
                        "darwin/aarch64/libzstd-jni.dylib",
                        "libnetty_tcnative_linux_x86_64.so",
                        "libnetty_tcnative_linux_aarch_64.so",
                        "libnetty_tcnative_osx_x86_64.jnilib",
                        "libnetty_tcnative_osx_aarch_64.jnilib",
                        "libnetty_transport_native_epoll_x86_64.so",
                        "libnetty_transport_native_epoll_aarch_64.so");
    }

    @Test
    void platformWithoutALibraryIsNamed(@TempDir Path directory) throws IOException {
        Shell shell = Shell.in(directory, installed);
        Files.writeString(directory.resolve("store.yaml"), Cluster.ONE);
        shell.set("ROCKSDB_MUSL_LIBC", "true"); // RocksDB then acts as on Alpine

        try (Cluster cluster = Cluster.in(shell, "data").withReservedPorts("cart")) {
            Shell.Result up = cluster.stator("up", "--detach", "-f", "store.yaml");

            assertThat(up.exit()).isEqualTo(1);
            assertThat(up.err()).contains("-musl.so", "On other platforms, run Stator from a checkout");
        }
    }

    /** Returns the time of each file and folder of the installation. */
    private Map<String, String> files() throws IOException {
        Map<String, String> times = new TreeMap<>();
        try (Stream<Path> files = Files.walk(installed)) {
            for (Path file : files.toList()) {
                times.put(file.toString(), Files.getLastModifiedTime(file).toString());
            }
        }
        return times;
    }
}
