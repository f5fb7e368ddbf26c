package dev.stator.node.sim;

import dev.stator.node.message.Message;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.message.RequestId;
import dev.stator.node.port.Table;
import dev.stator.node.version.KeyState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that an owner acknowledges a run of a link only when a crash can take none of its values (PROTOCOL §3,
 * rules 9 and 24).
 */
final class KeptRuns implements Checker {
    /** Several nodes may use the same request id at one owner. */
    private record Exchange(SimNode owner, RequestId id) {}

    private static final class Asked {
        private final SimNode sender;
        private final int generation;
        private final Request.WriteRun run;
        private boolean wasOnDisk;

        Asked(SimNode sender, Request.WriteRun run) {
            this.sender = sender;
            this.generation = sender.generation();
            this.run = run;
        }
    }

    private final History history;
    private final Map<Exchange, List<Asked>> exchanges = new HashMap<>();

    KeptRuns(History history) {
        this.history = history;
    }

    @Override
    public void onQueue(SimNode from, Message message) {
        if (message instanceof Reply.Kept kept) {
            for (Asked asked : exchanges.getOrDefault(new Exchange(from, kept.id()), List.of())) {
                asked.wasOnDisk |= asked.run.records().stream().allMatch(sent -> isOnDisk(from, sent));
            }
        }
    }

    private static boolean isOnDisk(SimNode owner, Reply.KeyRecord sent) {
        KeyState own = owner.disk().acknowledged(Table.RECORDS, sent.key()).state();
        return own.merge(sent.state()).values().stream()
                .allMatch(value -> own.version(value.dot()).isPresent());
    }

    @Override
    public void onArrive(SimNode from, SimNode to, Message message) {
        if (message instanceof Request.WriteRun run) {
            exchanges
                    .computeIfAbsent(new Exchange(to, run.id()), _ -> new ArrayList<>())
                    .add(new Asked(from, run));
        } else if (message instanceof Reply.Kept kept) {
            exchanges.getOrDefault(new Exchange(from, kept.id()), List.of()).stream()
                    .filter(asked -> asked.sender == to && asked.generation == to.generation())
                    .findFirst()
                    .ifPresent(asked -> check(from, asked));
        }
    }

    private void check(SimNode owner, Asked asked) {
        history.count("checked a run");
        if (!asked.wasOnDisk) {
            history.violated("an acknowledged run is on the disk", owner + " acknowledged " + asked.run);
        }
    }
}
