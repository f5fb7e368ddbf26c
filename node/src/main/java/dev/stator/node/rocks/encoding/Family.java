package dev.stator.node.rocks.encoding;

import dev.stator.node.port.Table;
import java.nio.charset.StandardCharsets;

/** The column families of the database. They share one log, so a batch over several families is atomic. */
public enum Family {
    RECORDS("default"),
    HINTS("hints"),
    LEAVES("leaves"),
    NOTES("notes");

    private final String title;

    Family(String title) {
        this.title = title;
    }

    public byte[] title() {
        return title.getBytes(StandardCharsets.US_ASCII);
    }

    public static Family of(Table table) {
        return table == Table.RECORDS ? RECORDS : HINTS;
    }
}
