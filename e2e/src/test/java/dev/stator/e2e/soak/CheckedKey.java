package dev.stator.e2e.soak;

import java.util.List;

/** A key of which the clients know all writes. */
sealed interface CheckedKey permits KnownKey, SharedKey {
    /** Reports each rule that these versions break. */
    void check(List<Version> versions, Reading reading, Findings findings);
}
