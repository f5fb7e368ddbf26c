package dev.stator.node.link;

import dev.stator.node.message.LinkReply;
import dev.stator.node.message.LinkRequest;
import dev.stator.node.message.MerkleRequest.KeySum;
import dev.stator.node.message.Message;
import dev.stator.node.message.PurgeStep;
import dev.stator.node.port.Timers;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * Proves that every owner in every linked store has held some old tombstones (PROTOCOL rule 28):
 *
 * <ol>
 *   <li>All owners are asked whether they hold them. A store in which one does not gets the key's state.
 *   <li>If any state was sent, all are asked once more. Keys with an objection are left to the next round.
 *   <li>When no older message can be on its way any more, all owners are told. Each notes its own sweep number, and
 *       purges as an owner without links does.
 * </ol>
 *
 * A store or owner that does not answer counts as an objection.
 *
 * @param stores all linked ones, and this one
 * @param ended gets the number of keys that all owners have noted
 */
record PurgeRound(Timers timers, List<Destination> stores, long linkSet, IntConsumer ended) {
    private static final long DELIVERY_MILLIS = 2_000;

    /** @param asked runs once the first question is over */
    void start(List<KeySum> keys, Runnable asked) {
        askAll(PurgeStep.HOLD, keys, held -> {
            asked.run();
            if (held.size() == keys.size()) {
                tell(held);
            } else {
                timers.after(DELIVERY_MILLIS, () -> askAll(PurgeStep.HOLD, keys, this::tell));
            }
        });
    }

    private void tell(List<KeySum> held) {
        if (held.isEmpty()) {
            ended.accept(0);
        } else {
            timers.after(
                    Message.AGE_MILLIS_MAX, () -> askAll(PurgeStep.NOTE, held, noted -> ended.accept(noted.size())));
        }
    }

    /** {@code then} gets the keys without any objection, and none if a store cannot be asked. */
    private void askAll(PurgeStep step, List<KeySum> keys, Consumer<List<KeySum>> then) {
        if (!stores.stream().allMatch(Destination::isUp)) {
            then.accept(List.of());
            return;
        }
        Set<Key> objected = new HashSet<>();
        int[] waiting = {0};
        for (Destination store : stores) {
            Map<Integer, List<KeySum>> byPartition = new TreeMap<>();
            keys.forEach(key -> byPartition
                    .computeIfAbsent(key.key().partition(store.partitions()), _ -> new ArrayList<>())
                    .add(key));
            waiting[0] += byPartition.size();
            byPartition.forEach((partition, asked) ->
                    store.ask(new LinkRequest.Tombstones(partition, linkSet, step, asked), reply -> {
                        objected.addAll(objections(store, asked, reply));
                        if (--waiting[0] == 0) {
                            then.accept(keys.stream()
                                    .filter(key -> !objected.contains(key.key()))
                                    .toList());
                        }
                    }));
        }
    }

    private static List<Key> objections(Destination store, List<KeySum> asked, LinkReply reply) {
        List<Key> keys = new ArrayList<>(asked.stream().map(KeySum::key).toList());
        if (reply instanceof LinkReply.Objections objections) {
            keys.retainAll(new HashSet<>(objections.keys()));
            keys.forEach(store::send);
        }
        return keys;
    }
}
