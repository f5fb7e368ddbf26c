package dev.stator.operator.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.ring.link.LinkReport;
import dev.stator.ring.link.LinkReport.State;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeAdminTest {

    /** A link as the first release with links reports it. */
    private static final String RELEASED =
            "{'name':'us','clusterId':'one','state':'InStep','lagSeconds':3,'message':'','sweep':7,'restored':false}";

    @Test
    void hintsOfAnOlderReleaseAreNeededUntilTheyAreBestEffort() {
        String counted = "\"hints\":{\"peer\":{\"count\":3,\"bestEffort\":2}}";

        assertThat(NodeAdmin.parse("{" + counted + "}").orElseThrow().holdsNeededHints())
                .isTrue();
        assertThat(NodeAdmin.parse("{" + counted.replace('2', '3') + "}")
                        .orElseThrow()
                        .holdsNeededHints())
                .isFalse();
        assertThat(NodeAdmin.parse("{" + counted + ",\"hintsNeeded\":false}")
                        .orElseThrow()
                        .holdsNeededHints())
                .isFalse();
    }

    @Test
    void releaseWithoutLinksIsToldFromANodeWithoutLinks() {
        assertThat(NodeAdmin.parse("{}").orElseThrow().linkReports()).isEmpty();
        assertThat(NodeAdmin.parse("{\"links\":[]}").orElseThrow().linkReports())
                .contains(List.of());
    }

    @Test
    void linkOfAnEarlierReleaseReliesOnNoNode() {
        assertThat(read(RELEASED)).isEqualTo(new LinkReport("us", "one", State.InStep, 3, "", 7, false, List.of()));
    }

    @Test
    void linkOfALaterReleaseMayHaveOtherFieldsAndStates() {
        String later = RELEASED.replace("InStep", "Draining").replace("}", ",'reliesOn':['a'],'later':null}");

        assertThat(read(later)).isEqualTo(new LinkReport("us", "one", State.CatchingUp, 3, "", 7, false, List.of("a")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"name", "clusterId", "state", "lagSeconds", "sweep", "restored"})
    void linkWithAMisspeltFieldIsNotInStep(String field) {
        LinkReport link = read(RELEASED.replace("'" + field + "'", "'" + field + "s'"));

        assertThat(link.state()).isEqualTo(State.CatchingUp);
        assertThat(link.message()).isEqualTo("a node's report is incomplete: '" + field + "' is missing");
    }

    @Test
    void sweepThatIsNoNumberKeepsTheWholeStoreFromBeingInStep() {
        Map<String, List<LinkReport>> nodes =
                Map.of("a", List.of(read(RELEASED)), "b", List.of(read(RELEASED.replace(":7", ":'9'"))));

        LinkReport store = LinkReport.ofStore("us", "one", nodes, Set.of());

        assertThat(store.state()).isEqualTo(State.CatchingUp);
        assertThat(store.message()).contains("'sweep' must be a whole number");
        assertThat(store.sweep()).isEqualTo(7);
    }

    @Test
    void incompleteReportStillRefusesARestoredStore() {
        LinkReport link = read("{'name':'us','clusterId':'one','state':'Refused','sweep':7,'restored':true}");

        assertThat(link.state()).isEqualTo(State.Refused);
        assertThat(link.sweep()).isEqualTo(7);
        assertThat(link.isRestored()).isTrue();
    }

    private static LinkReport read(String link) {
        String status = ("{'links':[" + link + "]}").replace('\'', '"');
        return NodeAdmin.parse(status).orElseThrow().linkReports().orElseThrow().get(0);
    }
}
