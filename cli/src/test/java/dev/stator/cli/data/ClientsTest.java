package dev.stator.cli.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stator.client.Address;
import dev.stator.client.ClientConfig;
import dev.stator.client.StatorClient;
import dev.stator.ring.Key;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ClientsTest {
    /** A client without a ring connects only for a request, and these clients send none. */
    private final ClientConfig config = new ClientConfig(
            List.of(Address.parse("https://127.0.0.1:1")), Optional.empty(), ClientConfig.TIMEOUT_MAX, 1, false);

    private final List<StatorClient> all =
            Stream.generate(() -> StatorClient.open(config)).limit(3).toList();

    @AutoClose
    private final Clients clients = new Clients(all);

    @Test
    void onlyTheClientsInUseTakeTurns() {
        List<Integer> turns =
                Stream.generate(() -> all.indexOf(clients.next(2))).limit(4).toList();

        assertThat(turns).containsExactly(0, 1, 0, 1);
    }

    @Test
    void allClientsAreClosed() {
        clients.close();

        assertThat(all)
                .allSatisfy(client ->
                        assertThatThrownBy(() -> client.get(Key.of("a"))).hasMessage("the client is closed"));
    }

    @Test
    void numberOfClientsFollowsTheProcessorsWithinLimits() {
        assertThat(IntStream.of(1, 12, 64).map(Clients::countFor)).containsExactly(2, 6, 8);
    }
}
