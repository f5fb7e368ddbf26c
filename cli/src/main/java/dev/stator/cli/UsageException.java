package dev.stator.cli;

/** Wrong usage of a command, found before the command did anything. Exit code 2. */
final class UsageException extends Exception {
    UsageException(String message) {
        super(message);
    }

    static UsageException because(IllegalArgumentException mistake) {
        UsageException misuse = new UsageException(String.valueOf(mistake.getMessage()));
        misuse.initCause(mistake);
        return misuse;
    }
}
