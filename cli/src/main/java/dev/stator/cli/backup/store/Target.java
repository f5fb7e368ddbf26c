package dev.stator.cli.backup.store;

import com.fasterxml.jackson.databind.JsonNode;
import dev.stator.cli.text.PrintableText;
import dev.stator.client.StatorClient;
import dev.stator.ring.link.LinkReport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A store that keys are restored or imported into.
 *
 * @param links as the node that has answered sees them; nodes up to release 1600f8cd name none
 */
public record Target(String name, String clusterId, boolean keepsSiblings, List<Link> links) {
    /** @param state the name of a {@link LinkReport.State} */
    public record Link(String name, String state, String message) {
        public boolean is(LinkReport.State other) {
            return state.equals(other.name());
        }

        @Override
        public String toString() {
            return PrintableText.all(
                    "the link to " + name + " is " + state + (message.isEmpty() ? "" : " (" + message + ")"));
        }
    }

    /** Asks the store what it is. */
    public static Target of(StatorClient client) throws IOException {
        JsonNode store = Source.description(client);
        List<Link> links = new ArrayList<>();
        for (JsonNode link : store.path("links")) {
            links.add(new Link(
                    link.path("name").asText(),
                    link.path("state").asText(),
                    link.path("message").asText()));
        }
        return new Target(
                store.path("name").asText(),
                store.path("clusterId").asText(),
                !store.at("/settings/conflictResolution").asText().equals("LastWriteWins"),
                links);
    }

    public List<Link> linksNotInStep() {
        return links.stream().filter(link -> !link.is(LinkReport.State.InStep)).toList();
    }
}
