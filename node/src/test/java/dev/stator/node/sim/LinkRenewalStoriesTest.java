package dev.stator.node.sim;

import static dev.stator.node.sim.Scheduler.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Condition;
import dev.stator.node.message.Operation;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Renewals in linked stores (PROTOCOL §6 and §8). Each story begins with an object that lives for a minute. */
class LinkRenewalStoriesTest extends LinkStories {
    private static final long HOUR_MILLIS = 3_600_000;

    private final SimCluster eu = store("eu", 1);
    private final SimCluster us = store("us", 4);
    private int writes;

    @BeforeEach
    void logIn() {
        send(eu, new Operation.MergePatch(false), 60_000, "{\"user\":1}");
        regions.run(10);
        assertThat(shown(us)).hasSize(1);
    }

    @Test
    void comparisonFindsATouchThatNoQueueRemembers() {
        cutFor(20);
        send(eu, new Operation.Touch(), HOUR_MILLIS, "");
        eu.nodes().forEach(node -> node.restart(false, SECONDS));

        regions.run(90);

        assertThat(shown(us)).containsExactly("{\"user\":1}");
    }

    @Test
    void deleteInOneStoreWinsAgainstATouchInTheOther() {
        cutFor(20);
        write(us, ClientWrite.delete(CART, "logout", Optional.empty(), Condition.NONE));
        send(eu, new Operation.Touch(), HOUR_MILLIS, "");

        regions.run(45);

        assertThat(List.of(eu, us)).allMatch(store -> values(store, CART).isEmpty());
    }

    @Test
    void patchesKeepAnExpiredFieldWhoseRenewalWaitsForTheLink() {
        cutFor(120);
        send(eu, new Operation.Touch(), HOUR_MILLIS, "");
        regions.run(90);
        for (int i = 0; i < 20; i++) {
            send(us, new Operation.MergePatch(false), 0, "{\"tea\":1}");
        }

        regions.run(90);

        assertThat(List.of(eu, us)).allMatch(store -> shown(store).equals(List.of("{\"tea\":1,\"user\":1}")));
    }

    @Test
    void fillingDisksKeepAnExpiredValueWhoseRenewalWaitsForAPausedLink() {
        regions.pause(us, eu, true);
        us.nodes().forEach(node -> node.fillDisk(0.87));
        send(eu, new Operation.Touch(), HOUR_MILLIS, "");
        regions.run(240);

        regions.pause(us, eu, false);
        regions.run(60);

        assertThat(List.of(eu, us)).allMatch(store -> shown(store).equals(List.of("{\"user\":1}")));
    }

    @Test
    void fullDisksKeepAnExpiredValueWhoseRenewalTheyCannotTake() {
        us.nodes().forEach(node -> node.fillDisk(0.97));
        regions.run(5);
        send(eu, new Operation.MergePatch(true), HOUR_MILLIS, "{\"tea\":1}");
        regions.run(240);

        us.nodes().forEach(node -> node.fillDisk(0.5));
        regions.run(60);

        assertThat(List.of(eu, us)).allMatch(store -> shown(store).equals(List.of("{\"tea\":1,\"user\":1}")));
    }

    @Test
    void fillingDisksDeleteExpiredValuesWhileTheLinkIsInStep() {
        us.nodes().forEach(node -> node.fillDisk(0.87));

        regions.run(240);

        assertThat(LinkPromises.state(us, CART).hasValues()).isFalse();
    }

    private void cutFor(long seconds) {
        regions.way(eu, us).cutUntil = eu.now() + seconds * SECONDS;
        regions.way(us, eu).cutUntil = eu.now() + seconds * SECONDS;
    }

    private void send(SimCluster store, Operation operation, long ttlMillis, String body) {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        write(
                store,
                ClientWrite.of(CART, operation, ttlMillis, bytes, "id" + writes++, Optional.empty(), Condition.NONE));
    }

    private static List<String> shown(SimCluster store) {
        return LinkPromises.state(store, CART)
                .at(store.nodes().get(0).clock().wall().millis())
                .values()
                .stream()
                .map(version -> new String(version.sibling().bytes(), StandardCharsets.UTF_8))
                .toList();
    }
}
