package dev.stator.node.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.Message;
import dev.stator.node.message.RingMessage;
import dev.stator.ring.DiskId;
import dev.stator.ring.RingState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RingKeeperTest {
    private static final List<String> OWNERS = List.of("a", "b", "c");

    private final Story story = Story.of(3, 2, 2, "a", "b", "c");
    private final DiskId peer = story.node("b").id;
    private final List<Message> pulls = new ArrayList<>();
    private final RingKeeper keeper =
            new RingKeeper(story.node("a").id, story.settings, story.node("a").ports(), ring -> {});

    @BeforeEach
    void startWithTheFirstRing() {
        keeper.start(Optional.of(ring(1)));
        story.onTheWay(message -> {
            if (message instanceof RingMessage.Pull) {
                pulls.add(message);
            }
            return message;
        });
    }

    @Test
    void manyRequestsUnderANewerRingFetchItOnce() {
        for (int request = 0; request < 100; request++) {
            keeper.pullIfNewer(peer, 2);
        }
        keeper.receive(peer, new RingMessage.Push(ring(2)));
        story.pass(1_000);

        assertThat(pulls).containsExactly(new RingMessage.Pull(1));
    }

    @Test
    void lostRingIsAskedForAgainIfAnotherRequestHasNamedIt() {
        keeper.pullIfNewer(peer, 2);
        keeper.pullIfNewer(peer, 2);
        story.pass(1_000);
        assertThat(pulls).hasSize(2);

        keeper.pullIfNewer(peer, 2);
        assertThat(pulls).hasSize(3);
    }

    @Test
    void stillNewerRingIsAskedForAtOnce() {
        keeper.pullIfNewer(peer, 2);
        keeper.pullIfNewer(peer, 3);

        assertThat(pulls).hasSize(2);
    }

    private RingState ring(long epoch) {
        return story.ring(epoch, 1, OWNERS);
    }
}
