package dev.stator.cli.backup;

import java.io.IOException;

/** Thrown where a file of a backup was read, and is not what it should be. */
final class DamagedFile extends IOException {
    DamagedFile(String message) {
        super(message);
    }

    DamagedFile(String message, Throwable cause) {
        super(message, cause);
    }
}
