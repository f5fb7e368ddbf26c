package dev.stator.cli.backup;

import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/**
 * What a destination holds of one backup.
 *
 * @param name of its folder
 * @param header empty if it cannot be read
 * @param contents empty without a manifest that can be read
 * @param changed when its newest file was written
 * @param damage the first fault that was found
 */
public record Summary(
        String name, Optional<Header> header, Optional<Contents> contents, Instant changed, Optional<String> damage) {
    /** The counts of a manifest. */
    public record Contents(Instant ended, long keys, long bytes, int parts) {}

    /** A complete backup has its manifest, and each part with its length. Only a restore compares checksums. */
    public enum State {
        COMPLETE,
        INCOMPLETE,
        DAMAGED
    }

    static final Comparator<Summary> OLDEST_FIRST =
            Comparator.comparing(Summary::began).thenComparing(Summary::name);

    public State state() {
        return damage.isPresent() ? State.DAMAGED : contents.isPresent() ? State.COMPLETE : State.INCOMPLETE;
    }

    Instant began() {
        return header.map(Header::began).orElse(changed);
    }

    Instant ended() {
        return contents.map(Contents::ended).orElse(changed);
    }
}
