package dev.stator.node.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Condition;
import dev.stator.node.message.Request;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.Spelled;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The nodes and the steps that stories of patches share. Their JSON has single quotes for double ones. */
abstract class PatchStories {
    final Story story = Story.of(3, 2, 2, "a", "b", "c", "d");
    final Story.Node a = story.node("a");
    final Story.Node b = story.node("b");
    final Story.Node c = story.node("c");
    final Story.Node d = story.node("d");
    private int writes;

    /** Only c gets the write, and stays cut off. */
    void aloneAtC(ClientWrite write) {
        story.loseHeldAndRelease();
        story.hold(Request.Hint.class); // d answers, so that c decides the write
        cutOffC("a", "b");
        c.isDisconnectedFrom("a");
        c.isDisconnectedFrom("b");
        a.isDisconnectedFrom("c");
        b.isDisconnectedFrom("c");
        assertThat(c.write(write)).isInstanceOf(WriteOutcome.Indeterminate.class);
        story.loseHeldAndRelease();
        cutOffC("a", "b", "d");
    }

    private void cutOffC(String... others) {
        for (String other : others) {
            story.hold("c", other);
            story.hold(other, "c");
        }
    }

    /** The reads repair all owners. */
    void rejoinC() {
        story.loseHeldAndRelease();
        c.reaches("a");
        c.reaches("b");
        a.reaches("c");
        b.reaches("c");
        c.got();
        c.got();
    }

    void churn(int times) {
        for (int i = 0; i < times; i++) {
            a.written(patch("{'item" + i + "':1}"));
            b.written(patch("{'item" + i + "':null}"));
        }
    }

    static String fields(int from, int count, String value) {
        return IntStream.range(from, from + count)
                .mapToObj(i -> "'f" + i + "':" + value)
                .collect(Collectors.joining(",", "{", "}"));
    }

    ClientWrite patch(String json) {
        return write(Spelled.MERGE_PATCH, json);
    }

    ClientWrite wholeObject(String json, CausalContext context) {
        return write(Spelled.WHOLE_OBJECT, "{'value':" + json + "}", Optional.of(context));
    }

    ClientWrite write(String type, String json) {
        return write(type, json, Optional.empty());
    }

    ClientWrite write(String type, String json, Optional<CausalContext> context) {
        byte[] bytes = json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        return Spelled.write(Story.KEY, type, bytes, "id" + writes++, context, Condition.NONE);
    }

    static List<String> shown(Story.Node node) {
        return node.got().values().stream()
                .map(value -> new String(value.sibling().bytes(), StandardCharsets.UTF_8).replace('"', '\''))
                .toList();
    }
}
