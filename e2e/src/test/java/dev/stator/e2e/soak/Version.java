package dev.stator.e2e.soak;

import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;

/** One version as a get or a list returns it. */
@SuppressWarnings("ArrayRecordComponent") // versions are not compared
record Version(byte[] bytes, Optional<Instant> expires) {
    private static final int BYTES_TOLD = 64;

    /** Returns the first bytes in hexadecimal. */
    String beginning() {
        return HexFormat.of().formatHex(bytes, 0, Math.min(BYTES_TOLD, bytes.length));
    }
}
