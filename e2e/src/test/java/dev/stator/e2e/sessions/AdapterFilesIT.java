package dev.stator.e2e.sessions;

import dev.stator.e2e.ReleaseFiles;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds an application with each adapter from the files of {@code ./release}. */
@Tag("long")
class AdapterFilesIT {
    private static final int RACES = 5;

    @Test
    void applicationsKeepTheirSessionsInAStore(@TempDir Path directory) throws Exception {
        ReleaseFiles release = ReleaseFiles.built();
        SpringShop spring = SpringShop.withStator(directory, SpringShop.BOOT_4, release);
        ExpressShop express = ExpressShop.installPackage(directory, release.file("stator-express-session-VERSION.tgz"));

        try (SessionStore store = SessionStore.up(directory)) {
            for (Application shop : List.of(spring.on(store), express.on(store))) {
                try (Instances instances = Instances.start(directory, shop, shop)) {
                    Race.run(instances, RACES).assertNoUserWasHarmed();
                }
            }
        }
    }
}
