package dev.stator.node.wire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.Generation;
import dev.stator.node.message.SessionGenerations;
import dev.stator.node.version.ByteSink;
import dev.stator.node.version.ByteSource;
import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests which callers a node accepts (PROTOCOL §4): other nodes may reuse an address, but never a disk ID. */
final class RefusalTest {
    private static final Endpoint ENDPOINT = new Endpoint("127.0.0.1", 1, 2);
    private static final DiskId HERE = new DiskId(1, 1);
    private static final DiskId CALLER = new DiskId(1, 2);
    private static final DiskId OTHER = new DiskId(1, 3);

    @Test
    void callerOfTheSameClusterIsAccepted() {
        assertThat(refused("cart", CALLER, HERE)).isEqualTo("no");
    }

    @Test
    void otherClusterIsRefused() {
        assertThat(refused("basket", CALLER, HERE)).isEqualTo("CLUSTER");
    }

    @Test
    void callForAnotherNodeIsRefused() {
        assertThat(refused("cart", CALLER, OTHER)).isEqualTo("STORE");
    }

    @Test
    void callerWithTheIdOfThisNodeIsRefused() {
        assertThat(refused("cart", HERE, HERE)).isEqualTo("STORE");
    }

    @Test
    void removedNodeIsRefused() {
        assertThat(refused("cart", OTHER, HERE)).isEqualTo("REMOVED");
    }

    /** A namespace that is copied with its disks and Secrets must not harm the store that it was copied from. */
    @Test
    void callerInAnotherNamespaceIsRefusedBeforeItsGenerationCounts() {
        LocalNode here = new LocalNode("cart", HERE, new Endpoint("cart-std-0.cart-nodes.shop.svc", 1, 2));
        SessionGenerations later = new SessionGenerations(new Generation(9, 9), new Generation(9, 9));

        assertThat(Refusal.of(
                        hello("cart-std-1.cart-nodes.staging.svc", later), here, Set.of(), SessionGenerations.NONE))
                .hasValueSatisfying(refusal -> assertThat(refusal.reason()).isEqualTo(Refusal.Reason.CLUSTER));
        assertThat(Refusal.of(
                        hello("cart-std-1.cart-nodes.shop.svc", SessionGenerations.NONE),
                        here,
                        Set.of(),
                        SessionGenerations.NONE))
                .isEmpty();
    }

    private static Hello hello(String host, SessionGenerations generations) {
        return new Hello(Hello.PROTOCOL, "cart", CALLER, HERE, 7, 0, new Endpoint(host, 1, 2), generations);
    }

    @Test
    void callerOfWhichALaterGenerationIsKnownIsRefused() {
        SessionGenerations known = new SessionGenerations(new Generation(2, 7), new Generation(5, 1));

        assertThat(refused(
                        "cart", CALLER, HERE, new SessionGenerations(new Generation(4, 9), Generation.UNKNOWN), known))
                .isEqualTo("LIFE");
        assertThat(refused(
                        "cart", CALLER, HERE, new SessionGenerations(new Generation(5, 1), Generation.UNKNOWN), known))
                .isEqualTo("no");
        assertThat(refused(
                        "basket",
                        CALLER,
                        HERE,
                        new SessionGenerations(new Generation(4, 9), Generation.UNKNOWN),
                        known))
                .as("lives of another cluster's stores are unknown")
                .isEqualTo("CLUSTER");
    }

    @Test
    void refusalIsReadAsItWasWritten() {
        for (Refusal refusal : List.of(
                new Refusal(Refusal.Reason.REMOVED, "gone"),
                new Refusal(Refusal.Reason.LIFE, "over", new Generation(7, -3)))) {
            ByteSink sink = new ByteSink(64);
            refusal.write(sink);

            assertThat(Refusal.read(new ByteSource(sink.toByteArray()))).isEqualTo(refusal);
        }
    }

    private static String refused(String cluster, DiskId from, DiskId to) {
        return refused(cluster, from, to, SessionGenerations.NONE, SessionGenerations.NONE);
    }

    private static String refused(
            String cluster, DiskId from, DiskId to, SessionGenerations theirs, SessionGenerations own) {
        Hello hello = new Hello(Hello.PROTOCOL, cluster, from, to, 7, 0, ENDPOINT, theirs);
        return Refusal.of(hello, new LocalNode("cart", HERE, ENDPOINT), Set.of(OTHER), own)
                .map(refusal -> refusal.reason().toString())
                .orElse("no");
    }
}
