package dev.stator.node.rocks.directory;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.rocksdb.RocksDB;
import org.rocksdb.util.Environment;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Unpacks RocksDB's native library into the data directory once and loads it from there. RocksDB itself would unpack 17
 * MB into the temporary directory at every start, and leave them there after a kill; a container with a read-only root
 * may have no temporary directory.
 */
public final class NativeLibrary {
    private static final Logger log = LoggerFactory.getLogger(NativeLibrary.class);

    private NativeLibrary() {}

    /** Loads the library, once per process. */
    public static void load(Path directory) throws IOException {
        String name = Environment.getJniLibraryFileName("rocksdb");
        URL packed = RocksDB.class.getResource("/" + name);
        if (packed == null) { // on another platform or C library, RocksDB tries other names
            loadUnderAnotherName(name);
            return;
        }
        // RocksDB.loadLibrary(List) looks for this name, which contains "jni" twice.
        unpack(packed, Files.createDirectories(directory).resolve(Environment.getJniLibraryFileName("rocksdbjni")));
        try {
            RocksDB.loadLibrary(List.of(directory.toString()));
        } catch (UnsatisfiedLinkError e) { // for example on a volume mounted with noexec
            log.warn("cannot load RocksDB's library from the data directory reason={}", e.getMessage());
            RocksDB.loadLibrary();
        }
    }

    private static void loadUnderAnotherName(String name) throws IOException {
        try {
            RocksDB.loadLibrary();
        } catch (RuntimeException | UnsatisfiedLinkError e) {
            throw new IOException(
                    "this build of Stator has no RocksDB library " + name + ", and no other one could be loaded (" + e
                            + "). The archive runs on Linux with glibc and on macOS, each on x86-64 and arm64. On other"
                            + " platforms, run Stator from a checkout",
                    e);
        }
    }

    private static void unpack(URL packed, Path library) throws IOException {
        URLConnection connection = packed.openConnection();
        if (Files.exists(library) && Files.size(library) == connection.getContentLengthLong()) {
            return;
        }
        Path draft = Files.createTempFile(library.getParent(), "draft", ".so");
        try (InputStream bytes = connection.getInputStream()) {
            Files.copy(bytes, draft, REPLACE_EXISTING);
        }
        Files.move(draft, library, ATOMIC_MOVE);
    }
}
