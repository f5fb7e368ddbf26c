package dev.stator.e2e.large;

import dev.stator.client.StatorClient;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Compares the users' p99 during background work with that without, at a third of the highest throughput. A phase ends
 * with its work or at its time limit, so idle time does not dilute it.
 *
 * <p>A move and a fill need not finish, so no phase can follow them. The fill therefore has a second copy of the store,
 * with its own warm-up and its own phase without work.
 */
final class LatencyJob implements AutoCloseable {
    private static final long POLL_MILLIS = 500;
    private static final long REPAIRED_KEYS_MAX = 50_000;

    /** Copies for a paused node wait in a queue until a dial has failed, and would leave nothing to repair. */
    private static final long DIAL_MILLIS = 8_000;

    private final Run run;
    private final Workspace workspace;
    private final MeasuredStore store;

    /** The users of all phases share it, so no phase pays for new connections. */
    private final StatorClient client;

    private long perSecond;
    private double idleP99Millis;

    private LatencyJob(Run run, Workspace workspace) throws IOException, InterruptedException {
        this.run = run;
        this.workspace = workspace;
        this.store = workspace.loaded();
        this.client = store.client();
    }

    static void run(Run run) throws IOException, InterruptedException {
        long perSecond;
        try (Workspace workspace = Workspace.open(run, "latency");
                LatencyJob job = new LatencyJob(run, workspace)) {
            Users.warmUp(job.client, run);
            perSecond = Math.max(1, job.highestThroughput() / 3);
            job.withoutWork(perSecond);
            job.duringList();
            job.duringRepair();
            job.duringMove();
        }
        try (Workspace workspace = Workspace.open(run, "latency-fill");
                LatencyJob job = new LatencyJob(run, workspace)) {
            MeasuredStore other = workspace.empty(Link.OTHER_STORE);
            other.up();
            Users.warmUp(job.client, run);
            job.withoutWork(perSecond);
            job.duringFill(other);
        }
    }

    @Override
    public void close() {
        client.close();
    }

    private long highestThroughput() throws IOException, InterruptedException {
        try (Users users = Users.atFullSpeed(client, run.data())) {
            Meter meter = begin(users, store);
            Thread.sleep(run.phase().toMillis() / 2);
            Users.Window window = users.takeWindow();
            Cost cost = meter.cost();
            run.report().row("latency-full", cost, window.details(cost.seconds()));
            return Math.round((window.requests() - window.failed()) / cost.seconds());
        }
    }

    private void withoutWork(long rate) throws IOException, InterruptedException {
        perSecond = rate;
        try (Users users = users()) {
            Meter meter = begin(users, store);
            Thread.sleep(run.phase().toMillis());
            Users.Window window = users.takeWindow();
            Cost cost = meter.cost();
            idleP99Millis = window.p99Millis();
            run.report().row("latency-none", cost, window.details(cost.seconds()));
        }
    }

    /** The list begins again when it ends. */
    private void duringList() throws IOException, InterruptedException {
        try (StatorClient lister = store.client();
                Users users = users()) {
            Listing listing = new Listing(lister, "");
            Meter meter = begin(users, store);
            while (meter.seconds() < run.phase().toSeconds()) {
                listing.fetchPage();
            }
            report("latency-list", users.takeWindow(), meter.cost(), Map.of("listedKeys", listing.keys()));
        }
    }

    /** The node is paused and not killed, since a new JVM would cost the users more than the repair does. */
    private void duringRepair() throws IOException, InterruptedException {
        String pid = Long.toString(store.nodes().get(2).pid());
        long missed = Math.max(
                DataSet.MISSED_KEYS, Math.min(REPAIRED_KEYS_MAX, run.data().keys() / 10));
        long differences = differences();
        signal("STOP", pid);
        NodeReturnsJob.writeWithoutLastNode(run, store, 0, missed);
        Thread.sleep(DIAL_MILLIS);
        signal("CONT", pid);
        try (Users users = Users.atRate(client, run.data(), perSecond)) {
            run.waiting()
                    .until(
                            "the node's return",
                            () -> Waiting.unless(
                                    store.nodes().stream()
                                            .allMatch(node -> node.metrics().reachableMembers() == 3),
                                    "it is away"));
            during("latency-repair", users, store::difference, store);
        }
        Progress.say(
                "comparisons have found %,d differences; %,d keys were missed", differences() - differences, missed);
    }

    private long differences() throws IOException {
        return (long) store.nodes().stream()
                .mapToDouble(node -> node.metrics().sum("stator_tree_difference_total"))
                .sum();
    }

    private void duringMove() throws IOException, InterruptedException {
        try (Users users = users()) {
            Subprocess apply = store.addNode();
            run.waiting().until("the fourth node", () -> {
                List<Node> nodes = store.nodes();
                boolean hasJoined =
                        nodes.size() > 3 && nodes.get(3).status().path("epoch").asLong() > 0;
                return hasJoined ? Optional.empty() : apply.obstacle();
            });
            during("latency-move", users, apply::obstacle, store);
        }
    }

    private void duringFill(MeasuredStore other) throws IOException, InterruptedException {
        try (Users users = users()) {
            Link link = new Link(workspace, store, other);
            link.connect(run.waiting());
            during("latency-fill", users, link::lag, store, other);
        }
    }

    private void during(String phase, Users users, Waiting.Condition work, MeasuredStore... stores)
            throws IOException, InterruptedException {
        Meter meter = begin(users, stores);
        boolean hasEnded = false;
        while (!hasEnded && meter.seconds() < run.phase().toSeconds()) {
            Thread.sleep(POLL_MILLIS);
            hasEnded = work.obstacle().isEmpty();
        }
        report(phase, users.takeWindow(), meter.cost(), Map.of("workEnded", hasEnded));
    }

    /** Starts users on the settled store. */
    private Users users() throws IOException, InterruptedException {
        store.settle();
        return Users.atRate(client, run.data(), perSecond);
    }

    private void signal(String name, String pid) throws IOException, InterruptedException {
        workspace.start(List.of("bash", "-c", "kill -" + name + " " + pid)).await();
    }

    private static Meter begin(Users users, MeasuredStore... stores) throws IOException {
        var _ = users.takeWindow();
        return new Meter(stores);
    }

    private void report(String phase, Users.Window window, Cost cost, Map<String, ?> more) throws IOException {
        Map<String, Object> details = window.details(cost.seconds());
        details.put("ratio", Report.rounded(window.p99Millis() / idleP99Millis));
        details.putAll(more);
        run.report().row(phase, cost, details);
    }
}
