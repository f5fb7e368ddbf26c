package dev.stator.node.http.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.http.message.Json;
import dev.stator.node.view.LinkSeen;
import dev.stator.node.view.LinkedStore;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdminPagesTest {
    @ParameterizedTest
    @CsvSource({
        "IN_STEP, InStep",
        "CATCHING_UP, CatchingUp",
        "UNREACHABLE, Unreachable",
        "REFUSED, Refused",
        "PAUSED, Paused"
    })
    void linkIsReportedAsReleasedOperatorsReadIt(LinkSeen.State state, String name) {
        LinkedStore store = new LinkedStore("us", "one", false, 7, true);
        LinkSeen link = new LinkSeen(store, state, 3_500, 0, 0, "why", List.of("a"));

        byte[] json = Json.bytes(StatusPage.report(link, 16).toMap());

        assertThat(new String(json, StandardCharsets.UTF_8).replace('"', '\''))
                .isEqualTo("{'name':'us','clusterId':'one','state':'" + name
                        + "','lagSeconds':3,'message':'why','sweep':7,'restored':true,'reliesOn':['a']}");
    }
}
