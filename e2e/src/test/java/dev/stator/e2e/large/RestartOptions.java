package dev.stator.e2e.large;

import java.util.List;
import picocli.CommandLine.Option;

/** The options of the {@link RestartsJob}. */
final class RestartOptions {
    enum Event {
        RESTART,
        KILL,
        ROLLING,
        /** The last one, since the store keeps its fourth node. */
        JOIN
    }

    enum Client {
        PLAIN,
        JAVA
    }

    @Option(names = "--rates", paramLabel = "N", split = ",", description = "The requests a second of 'restarts'.")
    List<Integer> rates = List.of(600);

    @Option(names = "--clients", paramLabel = "A", split = ",", description = "The clients of 'restarts'.")
    List<Client> clients = List.of(Client.values());

    @Option(names = "--events", paramLabel = "A", split = ",", description = "The events of 'restarts'.")
    List<Event> events = List.of(Event.values());
}
