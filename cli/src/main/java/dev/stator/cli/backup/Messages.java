package dev.stator.cli.backup;

/** Takes what a backup or restore tells its user. Any thread. */
public interface Messages {
    /** A line of the output. */
    void say(String line);

    void warn(String text);

    /** A line that replaces the last such line. */
    void progress(String line);
}
