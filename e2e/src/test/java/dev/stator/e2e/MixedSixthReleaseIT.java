package dev.stator.e2e;

import org.junit.jupiter.api.Tag;

/** Repeats the tests of mixed releases with the sixth release, whose nodes know no early purges. */
@Tag("long")
class MixedSixthReleaseIT extends MixedReleasesIT {
    @Override
    Release release() {
        return Release.SIXTH;
    }
}
