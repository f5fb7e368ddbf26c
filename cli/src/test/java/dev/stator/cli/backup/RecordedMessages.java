package dev.stator.cli.backup;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Keeps the warnings of a backup or restore. */
public final class RecordedMessages implements Messages {
    public final List<String> warnings = new CopyOnWriteArrayList<>();

    @Override
    public void say(String line) {}

    @Override
    public void warn(String text) {
        warnings.add(text);
    }

    @Override
    public void progress(String line) {}
}
