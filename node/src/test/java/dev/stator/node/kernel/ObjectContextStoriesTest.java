package dev.stator.node.kernel;

import static dev.stator.node.kernel.Story.delete;
import static dev.stator.node.kernel.Story.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.version.AgeLimits;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.ContextToken;
import dev.stator.node.version.ExpiryTombstone;
import dev.stator.node.version.FieldRole;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Sibling;
import dev.stator.node.version.Spelled;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Which fields of an object a context covers (PROTOCOL rules 6 and 39). */
class ObjectContextStoriesTest extends PatchStories {
    private static final ContextToken TOKENS = new ContextToken("cluster");

    @Test
    void deleteRemovesTheFieldsThatItHasSeen() {
        a.written(patch("{'tea':1,'jam':1}"));
        CausalContext seen = CausalContext.of(a.got());
        b.written(patch("{'milk':1,'jam':2}"));

        c.written(delete("first", seen));
        List<String> left = shown(a);
        c.written(delete("second"));

        assertThat(left).containsExactly("{'jam':2,'milk':1}");
        assertThat(shown(a)).isEmpty();
        assertThat(a.stored().hasValues()).isFalse();
    }

    @Test
    void contextOfAPatchCoversOnlyTheFieldsThatItHasSet() {
        a.written(patch("{'tea':1,'jam':1,'rum':1}"));
        a.written(patch("{'egg':1}"));
        CausalContext ofPatch = a.written(patch("{'tea':2,'rum':null}")).context();

        CausalContext ofDelete = b.written(delete("first", ofPatch)).context();
        List<String> left = shown(c);
        c.written(put("plain", ofDelete));

        assertThat(left).containsExactly("{'egg':1,'jam':1}");
        assertThat(shown(a)).containsExactly("plain", "{'egg':1,'jam':1}");
    }

    @Test
    void freshContextCoversAnObjectBesideHundredsOfExpiredFields() {
        a.written(patch("{'name':'Ada'}"));
        a.written(write(Spelled.withTtl(Spelled.MERGE_PATCH, 1_000), fields(0, 200, "1")));
        KeyState onFullDisk = ExpiryTombstone.replacing(a.stored(), Sibling.NEVER - 1, Set.of(), new AgeLimits(0, 0));

        CausalContext seen = TOKENS.decode(Story.KEY, TOKENS.of(Story.KEY, onFullDisk));

        assertThat(onFullDisk.known().actors()).hasSizeGreaterThan(200);
        assertThat(onFullDisk.replacedBy(seen))
                .anyMatch(version -> version.sibling().role() == FieldRole.FIELD);
    }

    @Test
    void freshContextCoversTheFieldsOfHundredsOfProcessesAlsoAtAStaleCoordinator() {
        story.hold("a", "c");
        patchFromProcesses(300);
        CausalContext seen = TOKENS.decode(Story.KEY, TOKENS.of(Story.KEY, a.got()));
        b.written(patch("{'later':1,'f299':2}"));
        story.loseHeldAndRelease();

        c.written(delete("checkout", seen));

        assertThat(shown(a)).containsExactly("{'f299':2,'later':1}");
    }

    @Test
    void summaryOfAContextCoversNothingOnceItsFieldsHaveChanged() {
        patchFromProcesses(300);
        CausalContext seen = TOKENS.decode(Story.KEY, TOKENS.of(Story.KEY, a.got()));
        b.setClock(-1_000_000);
        b.written(patch("{'f0':2}"));

        c.written(delete("first", seen));
        List<String> left = shown(a);
        c.written(delete("second", TOKENS.decode(Story.KEY, TOKENS.of(Story.KEY, a.got()))));

        assertThat(left)
                .singleElement()
                .asString()
                .startsWith("{'f0':2,'f1':1,")
                .doesNotContain("f299");
        assertThat(shown(a)).isEmpty();
    }

    private void patchFromProcesses(int count) {
        for (int i = 0; i < count; i++) {
            a.restart();
            a.written(patch("{'f" + i + "':1}"));
            story.pass(10);
        }
    }
}
