package dev.stator.e2e.model;

import java.io.IOException;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.BeforeContainer;
import net.jqwik.api.state.Chain;

/** Compares a store with LastWriteWins with the model: every write replaces the value, and a patch is refused. */
@Tag("long")
class LastWriteWinsModelIT extends Stories {
    @BeforeContainer
    static void startStore() throws IOException {
        start(CHECKOUT, ModelStore.Conflicts.LAST_WRITE_WINS);
    }

    @Property(tries = 20)
    void everyAnswerIsAsDocumented(@ForAll("ofRequests") Chain<Story> story) {
        run(story);
    }

    @Property(tries = 3)
    void everyImportAndRestoreIsAsDocumented(@ForAll("ofRequestsAndCommands") Chain<Story> story) {
        run(story);
    }

    @Property(tries = 10)
    void everyRenewalIsAsDocumented(@ForAll("ofRenewals") Chain<Story> story) {
        run(story);
    }

    @Property(tries = 2)
    void everyBackupAndExportHasItsRenewals(@ForAll("ofRenewalsAndCommands") Chain<Story> story) {
        run(story);
    }
}
