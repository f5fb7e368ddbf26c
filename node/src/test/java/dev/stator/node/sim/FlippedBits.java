package dev.stator.node.sim;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Message;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Sibling;
import dev.stator.node.version.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Flips bits of messages. */
final class FlippedBits {
    /** A CRC32C always detects up to three flipped bits. It misses one in four thousand million of larger errors. */
    private static final int BITS_MAX = 3;

    private FlippedBits() {}

    /** Flips one to three bits of the frame. */
    static byte[] ofFrame(byte[] frame, Chance chance) {
        byte[] other = frame.clone();
        int bits = chance.between(1, BITS_MAX);
        for (int i = 0; i < bits; i++) {
            int bit = (i * 8 * frame.length + chance.below(8 * frame.length))
                    / bits; // one in each part, so that no bit flips back
            other[bit / 8] ^= (byte) (1 << bit % 8);
        }
        return other;
    }

    /**
     * Flips one bit of a value, as a buffer may after the check of the frame. The result is empty if the message has no
     * value. Other parts of a message have no checksum in memory, so their bits are not flipped.
     */
    static Optional<Message> ofValue(Message message, Chance chance) {
        return switch (message) {
            case Request.Write write ->
                ofState(write.state(), chance)
                        .map(state -> new Request.Write(
                                write.id(),
                                write.fence(),
                                write.key(),
                                write.timeoutMillis(),
                                state,
                                write.isSynced()));
            case Request.Hint hint ->
                ofState(hint.state(), chance)
                        .map(state ->
                                new Request.Hint(hint.id(), hint.fence(), hint.key(), hint.timeoutMillis(), state));
            case Reply.State answer ->
                ofState(answer.state(), chance).map(state -> new Reply.State(answer.id(), state));
            case Request.Forward forward
            when !forward.write().isDelete() ->
                Optional.of(new Request.Forward(
                        forward.id(),
                        forward.epoch(),
                        forward.timeoutMillis(),
                        forward.startByMillis(),
                        forward.askFirst(),
                        forward.last(),
                        forward.asFallback(),
                        ofWrite(forward.write(), chance)));
            default -> Optional.empty();
        };
    }

    private static ClientWrite ofWrite(ClientWrite write, Chance chance) {
        return new ClientWrite(
                write.key(),
                write.operation(),
                write.ttlMillis(),
                ofContent(write.bytes(), chance),
                write.contentHash(),
                write.identity(),
                write.context(),
                write.condition(),
                write.takenIn());
    }

    private static Optional<KeyState> ofState(KeyState state, Chance chance) {
        List<Version> live = new ArrayList<>(state.live());
        for (int i = 0; i < live.size(); i++) {
            Sibling sibling = live.get(i).sibling();
            if (sibling.size() > 0 && sibling.hasBytes()) {
                Sibling other = new Sibling(
                        sibling.kind(),
                        sibling.identity(),
                        sibling.time(),
                        sibling.type(),
                        sibling.contentHash(),
                        sibling.size(),
                        ofContent(sibling.bytes(), chance));
                live.set(i, new Version(live.get(i).dot(), other));
                return Optional.of(new KeyState(state.known(), live, state.recent()));
            }
        }
        return Optional.empty();
    }

    private static byte[] ofContent(byte[] content, Chance chance) {
        byte[] other = content.clone();
        int bit = chance.below(8 * content.length);
        other[bit / 8] ^= (byte) (1 << bit % 8);
        return other;
    }
}
