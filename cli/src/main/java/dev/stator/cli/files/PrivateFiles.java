package dev.stator.cli.files;

import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * The modes of new files and directories that hold a store's values: only their owner may read them. A mode is given at
 * the creation and never changed, since file systems without modes ignore the former and refuse the latter.
 */
public final class PrivateFiles {
    private PrivateFiles() {}

    public static FileAttribute<?>[] fileMode(Path file) {
        return mode(file, "rw-------");
    }

    public static FileAttribute<?>[] directoryMode(Path directory) {
        return mode(directory, "rwx------");
    }

    private static FileAttribute<?>[] mode(Path path, String mode) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode))}
                : new FileAttribute<?>[0];
    }
}
