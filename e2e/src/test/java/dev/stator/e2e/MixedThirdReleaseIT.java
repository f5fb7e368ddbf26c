package dev.stator.e2e;

import org.junit.jupiter.api.Tag;

/** Repeats the tests of mixed releases with the third release, whose nodes have older protocols and no indexes. */
@Tag("long")
class MixedThirdReleaseIT extends MixedReleasesIT {
    @Override
    Release release() {
        return Release.THIRD;
    }
}
