package dev.stator.node.message;

import dev.stator.node.version.FieldRole;
import dev.stator.node.version.VersionType;
import java.util.Optional;

/** What a {@link ClientWrite} does to its key, and what its coordinator must know for that. */
public sealed interface Operation {
    /** The type of the version that stands for the write, without a TTL. */
    VersionType type();

    /** Must the asked owners send their values, and not only their metadata? */
    default boolean needsValues() {
        return false;
    }

    /** Does it raise the expiry of the versions that a read quorum shows (PROTOCOL §8)? */
    default boolean renews() {
        return false;
    }

    /** What all nodes must know before a store takes this operation. */
    default Optional<Feature> feature() {
        return Optional.empty();
    }

    /** Replaces versions by a value. */
    record Put(String contentType) implements Operation {
        @Override
        public VersionType type() {
            return VersionType.ofValue(contentType);
        }
    }

    /** Replaces versions by a tombstone. */
    record Delete() implements Operation {
        @Override
        public VersionType type() {
            return VersionType.NONE;
        }
    }

    /**
     * Merges the bytes into the object, as RFC 7396 says, and keeps versions that the coordinator may lack.
     *
     * @param renews whether its TTL also renews the fields that it does not name
     */
    record MergePatch(boolean renews) implements Operation {
        @Override
        public VersionType type() {
            return new VersionType(FieldRole.MERGE_PATCH, "", 0);
        }

        @Override
        public boolean needsValues() {
            return true;
        }

        @Override
        public Optional<Feature> feature() {
            return Optional.of(renews ? Feature.RENEWALS : Feature.PATCHES);
        }
    }

    /** Replaces versions as a put does, by the fields of a whole object. */
    record WholeObject() implements Operation {
        @Override
        public VersionType type() {
            return new VersionType(FieldRole.WHOLE_OBJECT, "", 0);
        }

        @Override
        public Optional<Feature> feature() {
            return Optional.of(Feature.PATCHES);
        }
    }

    /** Renews the values of the key, and makes no version. */
    record Touch() implements Operation {
        @Override
        public VersionType type() {
            return VersionType.NONE;
        }

        @Override
        public boolean renews() {
            return true;
        }

        @Override
        public Optional<Feature> feature() {
            return Optional.of(Feature.RENEWALS);
        }
    }
}
