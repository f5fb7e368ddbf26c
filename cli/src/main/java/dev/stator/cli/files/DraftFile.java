package dev.stator.cli.files;

import java.io.BufferedOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * A file that gets its name when it is complete, so that an interrupted export does not look like a whole one. A pipe
 * or a device is written directly. The file is compressed if its name ends in {@code .gz} or {@code .zst}. Only the
 * user may read it.
 */
public final class DraftFile implements AutoCloseable {
    private final Path target;
    private final Path draft;
    private final FileOutputStream file;
    private final OutputStream out;

    public DraftFile(Path name) throws IOException {
        boolean isDirect = Files.exists(name) && !Files.isRegularFile(name);
        target = Files.isRegularFile(name) ? name.toRealPath() : name; // a link stays one
        draft = isDirect
                ? target
                : target.resolveSibling(
                        target.getFileName() + "." + ProcessHandle.current().pid() + ".part");
        if (!isDirect) {
            Files.deleteIfExists(draft); // of a killed process with the same ID
            Files.createFile(draft, PrivateFiles.fileMode(draft));
            draft.toFile().deleteOnExit(); // also when the command is told to stop
        }
        file = new FileOutputStream(draft.toFile());
        out = Compression.ofName(name.toString()).pack(new BufferedOutputStream(file, 1 << 16));
    }

    public OutputStream out() {
        return out;
    }

    /** Completes the file, waits until it is on disk, and gives it its name. */
    public void publish() throws IOException {
        out.close();
        if (!draft.equals(target)) {
            try (FileChannel written = FileChannel.open(draft, StandardOpenOption.WRITE)) {
                written.force(true);
            }
            Files.move(draft, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /** Deletes the file if it was not published. */
    @Override
    public void close() throws IOException {
        file.close();
        if (!draft.equals(target)) {
            Files.deleteIfExists(draft);
        }
    }
}
