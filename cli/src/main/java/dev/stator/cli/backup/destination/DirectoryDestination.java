package dev.stator.cli.backup.destination;

import dev.stator.cli.files.PrivateFiles;
import dev.stator.cli.local.Failure;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Keeps backups in a directory. A draft is a file beside its target, and is published by renaming it. Only the user may
 * read new files and folders; existing folders keep their modes.
 */
public final class DirectoryDestination implements Destination {
    public static final String DRAFT_ENDING = ".draft";

    private final Path root;

    public DirectoryDestination(Path root) {
        Path absolute = root.toAbsolutePath();
        // A .. stays, since the name before it may be a symbolic link.
        this.root = absolute.toString().contains("/..") ? absolute : absolute.normalize();
    }

    /** A symbolic link counts also if its target is missing, as on a disk that is not mounted. */
    @Override
    public List<String> folders() throws IOException {
        return entries("").stream()
                .filter(entry -> Files.isSymbolicLink(entry) ? isLinkToOutside(entry) : Files.isDirectory(entry))
                .map(entry -> entry.getFileName().toString())
                .filter(name -> !name.equals("lost+found"))
                .toList();
    }

    /** A link to another folder of this directory, such as {@code latest}, is no further backup. */
    private boolean isLinkToOutside(Path link) {
        try {
            Path target = root.resolve(Files.readSymbolicLink(link));
            return !Files.isRegularFile(target) && !Files.isSameFile(target.resolveSibling(""), root);
        } catch (IOException e) {
            return true;
        }
    }

    @Override
    public boolean isLink(String folder) {
        return !folder.isEmpty() && Files.isSymbolicLink(root.resolve(folder));
    }

    /** A file server dates files by its own clock, which only a new file shows. */
    @Override
    public Instant now() {
        try {
            Path probe = Files.createTempFile(root, "clock.", DRAFT_ENDING);
            try {
                return Files.getLastModifiedTime(probe).toInstant();
            } finally {
                Files.delete(probe);
            }
        } catch (IOException e) { // The directory is new, or read-only.
            return Instant.now();
        }
    }

    @Override
    public Optional<Instant> folderModified(String folder) {
        try {
            return Optional.of(Files.getLastModifiedTime(root.resolve(folder), LinkOption.NOFOLLOW_LINKS)
                    .toInstant());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    @Override
    public Map<String, FileInfo> files(String folder) throws IOException {
        Map<String, FileInfo> files = new HashMap<>();
        for (Path entry : entries(folder)) {
            try {
                BasicFileAttributes about = Files.readAttributes(entry, BasicFileAttributes.class);
                if (about.isRegularFile()) {
                    files.put(
                            entry.getFileName().toString(),
                            new FileInfo(about.size(), about.lastModifiedTime().toInstant(), false));
                }
            } catch (NoSuchFileException e) {
                // It was a draft, and has been published since.
            } catch (IOException e) {
                throw failure("read", entry, e);
            }
        }
        return files;
    }

    private List<Path> entries(String folder) throws IOException {
        Path directory = root.resolve(folder);
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.toList();
        } catch (NoSuchFileException e) {
            if (isLink(folder)) {
                throw new IOException(directory + " is a symbolic link whose target is missing", e);
            }
            return List.of();
        } catch (NotDirectoryException e) {
            throw new IOException(directory + " is not a directory", e);
        } catch (IOException e) {
            throw failure("read", directory, e);
        }
    }

    @Override
    public Optional<FileChannel> open(String name) throws IOException {
        try {
            return Optional.of(FileChannel.open(root.resolve(name)));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw failure("read", root.resolve(name), e);
        }
    }

    @Override
    public Draft create(String name) throws IOException {
        Path target = root.resolve(name);
        try {
            createDirectory(target.resolveSibling(""));
            return new DraftBeside(target);
        } catch (IOException e) {
            throw failure("write", target, e);
        }
    }

    private static void createDirectory(Path directory) throws IOException {
        Path parent = directory.getParent();
        if (parent != null && !Files.isDirectory(directory)) {
            createDirectory(parent);
            Files.createDirectories(directory, PrivateFiles.directoryMode(directory));
            sync(parent);
        }
    }

    private static void sync(Path directory) throws IOException {
        try (FileChannel entries = FileChannel.open(directory)) {
            entries.force(true);
        }
    }

    /** Deletes the folder with its last file, as an object store does. A symbolic link to the folder stays. */
    @Override
    public void delete(String name) throws IOException {
        Path file = root.resolve(name);
        try {
            Files.deleteIfExists(file);
            if (name.contains("/") && !Files.isSymbolicLink(file.resolveSibling(""))) {
                Files.deleteIfExists(file.resolveSibling(""));
            }
        } catch (DirectoryNotEmptyException e) {
            // The folder has other files.
        } catch (IOException e) {
            throw failure("delete", file, e);
        }
    }

    @Override
    public String shown(String name) {
        return root.resolve(name).toString();
    }

    @Override
    public void close() {}

    private static IOException failure(String action, Path file, IOException cause) {
        return new IOException(
                Failure.of("cannot " + action + " " + file, cause).getMessage(), cause);
    }

    private static final class DraftBeside implements Draft {
        private final Path target;
        private final Path draft;
        private final FileChannel file;

        DraftBeside(Path target) throws IOException {
            this.target = target;
            this.draft = target.resolveSibling(target.getFileName() + "." + UUID.randomUUID() + DRAFT_ENDING);
            this.file = FileChannel.open(
                    draft,
                    Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                    PrivateFiles.fileMode(draft));
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            try {
                Channels.newOutputStream(file).write(bytes, offset, length);
            } catch (IOException e) {
                throw failure("write", target, e);
            }
        }

        @Override
        public void publish() throws IOException {
            try {
                file.force(true);
                file.close();
                Files.move(draft, target, StandardCopyOption.ATOMIC_MOVE);
                sync(target.resolveSibling(""));
            } catch (IOException e) {
                throw failure("write", target, e);
            }
        }

        @Override
        public void close() throws IOException {
            file.close();
            Files.deleteIfExists(draft);
        }
    }
}
