package dev.stator.node.rocks.encoding;

import java.nio.charset.StandardCharsets;

/** Encodes the name of a note for RocksDB. */
public final class NoteKey {
    private NoteKey() {}

    public static byte[] of(String name) {
        return name.getBytes(StandardCharsets.UTF_8);
    }
}
