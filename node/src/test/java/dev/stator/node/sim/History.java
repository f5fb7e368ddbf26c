package dev.stator.node.sim;

import dev.stator.node.message.Message;
import dev.stator.node.port.Span;
import dev.stator.node.port.Table;
import dev.stator.node.version.StoredRecord;
import dev.stator.ring.Key;
import dev.stator.ring.RingState;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Passes each event to the checkers, and keeps requests, violations and counts. */
final class History {
    private static final int VIOLATIONS_MAX = 5;

    /** The record of a key in one table. */
    private record Place(Table table, Key key) {}

    private final List<Checker> checkers = new ArrayList<>();
    private final List<Operation> operations = new ArrayList<>();
    private final List<UserWrite> writes = new ArrayList<>();
    private final List<Map<Place, StoredRecord>> newest = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    private final Map<String, long[]> counts = new HashMap<>();
    private final Map<Key, Long> lost = new HashMap<>();
    private final Trace trace;
    private Runnable onViolation = () -> {};

    History(Trace trace) {
        this.trace = trace;
    }

    void add(Checker checker) {
        checkers.add(checker);
    }

    List<Operation> operations() {
        return operations;
    }

    /** Returns all writes. The index of a write is its number. */
    List<UserWrite> writes() {
        return writes;
    }

    List<String> violations() {
        return violations;
    }

    /** Runs the task at each violation. */
    void whenViolated(Runnable task) {
        onViolation = task;
    }

    /** Counts an event, to show that rare paths ran. */
    void count(String what) {
        counts.computeIfAbsent(what, _ -> new long[1])[0]++;
    }

    Map<String, long[]> counts() {
        return counts;
    }

    void violated(String promise, String how) {
        trace.note("VIOLATED", violations.size(), 0, promise + ": " + how);
        if (violations.size() < VIOLATIONS_MAX) {
            violations.add(promise + ": " + how);
        }
        onViolation.run();
    }

    void onException(SimNode node, Throwable bug) {
        StringWriter stack = new StringWriter();
        bug.printStackTrace(new PrintWriter(stack));
        violated("a node throws no exception", node + " stopped: " + stack);
    }

    void started(SimNode node) {
        while (newest.size() <= node.index()) {
            newest.add(new HashMap<>());
        }
        newest.get(node.index()).clear();
        checkers.forEach(checker -> checker.onStart(node));
    }

    void onWrite(SimNode node, Table table, Key key, StoredRecord after) {
        StoredRecord before = replaced(node, table, key, after);
        trace.note(
                table == Table.RECORDS ? "store" : "hint",
                node.index(),
                after.state().hashCode(),
                after);
        checkers.forEach(checker -> checker.onWrite(node, key, before, after));
    }

    private StoredRecord replaced(SimNode node, Table table, Key key, StoredRecord after) {
        Place place = new Place(table, key);
        boolean isDamaged = table == Table.RECORDS && node.disk().isDamaged(key);
        StoredRecord before = isDamaged
                ? StoredRecord.ABSENT
                : newest.get(node.index())
                        .getOrDefault(place, node.disk().applied().record(table, key));
        newest.get(node.index()).put(place, after);
        return before;
    }

    void onDrop(SimNode node, Table table, Key key) {
        StoredRecord before = replaced(node, table, key, StoredRecord.ABSENT);
        checkers.forEach(checker -> checker.onDrop(node, table, key, before));
        trace.note("drop", node.index(), table == Table.RECORDS ? 0 : 1, key);
    }

    /** A node drops a partition that it does not own. Checkers treat its records as absent. */
    void onDropPartition(SimNode node, Span span) {
        count("partition dropped");
        trace.note("drop-partition", node.index(), span.first(), "");
        Map<Place, StoredRecord> known = newest.get(node.index());
        known.replaceAll((place, record) ->
                place.table() == Table.RECORDS && span.contains(place.key()) ? StoredRecord.ABSENT : record);
        for (Key key : node.disk().applied().all(Table.RECORDS).keySet()) {
            if (span.contains(key)) {
                known.put(new Place(Table.RECORDS, key), StoredRecord.ABSENT);
            }
        }
    }

    /** A Buffered store lost an acknowledged write of this key. */
    void lost(Key key, long now) {
        count("lost what was acknowledged before its fsync");
        lost.put(key, now);
    }

    /** Returns whether a Buffered store may have lost a write of the key that began at this moment or earlier. */
    boolean mayBeLost(Key key, long begun) {
        return begun <= lost.getOrDefault(key, -1L);
    }

    void onQueue(SimNode from, Message message) {
        for (Checker checker : checkers) {
            checker.onQueue(from, message);
        }
    }

    void onSend(SimNode from, Message message) {
        for (Checker checker : checkers) {
            checker.onSend(from, message);
        }
    }

    void onArrive(SimNode from, SimNode to, Message message) {
        for (Checker checker : checkers) {
            checker.onArrive(from, to, message);
        }
    }

    void onRing(SimNode node, RingState ring) {
        trace.note("ring", node.index(), ring.epoch().number(), "");
        checkers.forEach(checker -> checker.onRing(node, ring));
    }

    void onBegin(Operation operation) {
        operations.add(operation);
        UserWrite write = operation.write();
        if (write != null) {
            write.tries().add(operation);
        }
        trace.note("begin", operation.number(), operation.node().index(), operation);
        checkers.forEach(checker -> checker.onBegin(operation));
    }

    void onEnd(Operation operation) {
        trace.note("end", operation.number(), operation.node().index(), operation);
        Object outcome = operation.outcome() != null ? operation.outcome() : operation.read();
        count(outcome == null ? "ended Lost" : "ended " + outcome.getClass().getSimpleName());
        checkers.forEach(checker -> checker.onEnd(operation));
    }

    void onFinish(SimCluster cluster) {
        checkers.forEach(checker -> checker.onFinish(cluster));
    }
}
