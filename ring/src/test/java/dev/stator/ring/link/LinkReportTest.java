package dev.stator.ring.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LinkReportTest {
    private static final List<String> MEMBERS = List.of("a", "b", "c");

    @ParameterizedTest(name = "brief: {0}")
    @ValueSource(booleans = {false, true})
    void silentNodeCountsWhileAnyOtherReliesOnIt(boolean isBrief) {
        LinkReport store = ofStore(Map.of("a", inStep(isBrief, "a", "b"), "b", inStep(isBrief, "a", "b", "c")));

        assertThat(store.state()).isEqualTo(LinkReport.State.CatchingUp);
        assertThat(store.message()).startsWith("c does not report");
    }

    @ParameterizedTest(name = "brief: {0}")
    @ValueSource(booleans = {false, true})
    void storeIsInStepWhenTheOthersAnswerForTheSilentNode(boolean isBrief) {
        LinkReport store = ofStore(Map.of("a", inStep(isBrief, "a", "b"), "b", inStep(isBrief, "a", "b")));

        assertThat(store.state()).isEqualTo(LinkReport.State.InStep);
    }

    private static LinkReport ofStore(Map<String, List<LinkReport>> nodes) {
        return LinkReport.ofStore("us", "one", nodes, Set.copyOf(MEMBERS));
    }

    private static List<LinkReport> inStep(boolean isBrief, String... reliesOn) {
        LinkReport link = new LinkReport("us", "one", LinkReport.State.InStep, 0, "", 0, false, List.of(reliesOn));
        return List.of(LinkReport.fromMap(isBrief ? link.toBriefMap(MEMBERS) : link.toMap()));
    }
}
