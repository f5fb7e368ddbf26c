package dev.stator.e2e.model;

import dev.stator.e2e.model.Calendar.Lifetime;
import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;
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

    @Property(tries = 25)
    void everyRenewalIsAsDocumented(@ForAll("ofRenewals") Chain<Story> story) {
        run(story);
    }

    @Property(tries = 2)
    void everyBackupAndExportHasItsRenewals(@ForAll("ofRenewalsAndCommands") Chain<Story> story) {
        run(story);
    }

    /** The object has a field without a TTL, so its own expiry does not show the renewal. */
    @Property(tries = 1)
    void incrementalBackupHasTheRenewalOfAValueAndOfOneField() {
        tell(
                new Fill("log/", 45, Lifetime.FOREVER),
                write("cart", new Change.Patch(Json.parse("{\"tea\":1}"), false), Lifetime.HOUR),
                write("cart", new Change.Patch(Json.parse("{\"jam\":1}"), false), Lifetime.FOREVER),
                write("user/ada", new Change.Put("text/plain", "milk"), Lifetime.HOUR),
                new Commands.BackUp(true, OptionalInt.empty()),
                write("cart", new Change.Touch(), Lifetime.DAY),
                write("user/ada", new Change.Touch(), Lifetime.DAY),
                new Commands.BackUp(false, OptionalInt.empty()),
                new Commands.Export(),
                new Commands.Restore(OptionalInt.of(1), "", false),
                new Commands.Restore(OptionalInt.of(1), "", true),
                new Commands.Import(0, true),
                new Commands.Drill(0));
    }

    @Property(tries = 1)
    void spacesAroundAContentTypeInABatchAreDropped() {
        tell(new Batch(List.of(write("cart", new Change.Put(" text/plain ", "milk"), Lifetime.HOUR))));
    }

    private static Write write(String key, Change change, Lifetime lifetime) {
        return new Write(key, (model, calendar) -> change, Write.Context.NONE, Write.Condition.NONE, lifetime, false);
    }
}
