package dev.stator.e2e.model;

import java.io.IOException;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.BeforeContainer;
import net.jqwik.api.state.Chain;

/** Compares a store and its commands with the model of their docs. */
@Tag("ci")
class ModelIT extends Stories {
    @BeforeContainer
    static void startStore() throws IOException {
        start(CHECKOUT, ModelStore.Conflicts.SIBLINGS);
    }

    @Property(tries = 30)
    void everyChangeOfAnObjectIsAsDocumented(@ForAll("ofOneObject") Chain<Story> story) {
        run(story);
    }

    @Property(tries = 15)
    void everyWriteCountsAgainstTheSiblingLimit(@ForAll("ofSiblings") Chain<Story> story) {
        run(story);
    }

    @Property(tries = 30)
    void everyAnswerIsAsDocumented(@ForAll("ofRequests") Chain<Story> story) {
        run(story);
    }

    @Property(tries = 4)
    void everyImportAndRestoreIsAsDocumented(@ForAll("ofRequestsAndCommands") Chain<Story> story) {
        run(story);
    }

    @Property(tries = 3)
    void restoreWithReplaceUndoesEveryWrite(@ForAll("ofMistakes") Chain<Story> story) {
        run(story);
    }

    @Property(tries = 3)
    void everyKeptBackupIsAsDocumented(@ForAll("ofRetention") Chain<Story> story) {
        run(story);
    }
}
