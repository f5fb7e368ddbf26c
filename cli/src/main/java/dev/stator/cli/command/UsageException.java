package dev.stator.cli.command;

/** Wrong usage of a command, found before the command did anything. Exit code 2. */
public final class UsageException extends Exception {
    public UsageException(String message) {
        super(message);
    }

    public static UsageException because(IllegalArgumentException mistake) {
        UsageException misuse = new UsageException(String.valueOf(mistake.getMessage()));
        misuse.initCause(mistake);
        return misuse;
    }
}
