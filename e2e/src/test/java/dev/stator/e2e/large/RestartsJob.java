package dev.stator.e2e.large;

import dev.stator.client.StatorClient;
import dev.stator.e2e.large.RestartOptions.Client;
import dev.stator.e2e.large.RestartOptions.Event;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Measures what clients notice of a node that restarts, is killed or joins, and of a rolling restart. The clients read
 * and put in equal parts at a fixed rate. The node that starts has one core, which it shares only with the commands.
 * Each JVM counts one processor, as in a pod that requests one. In a rolling restart and a join the other nodes use all
 * cores, since they compile code too.
 *
 * <p>A row compares the p99 of the warm store with that until the node is ready, and with that of the phase after it.
 * The job fails if a request has failed, or if a p99 is more than {@value #RATIO_MAX} times the warm one. The plain
 * client may lose the requests that a node has at its kill.
 */
final class RestartsJob {
    private static final int RATIO_MAX = 3;
    private static final int NODES = 3;
    private static final int WARM_PARTS = 3;

    private final Run run;
    private final MeasuredStore store;
    private final Cores cores;
    private final PlainClient plain;
    private final List<String> misses = new ArrayList<>();

    private RestartsJob(Run run, MeasuredStore store, Cores cores, PlainClient plain) {
        this.run = run;
        this.store = store;
        this.cores = cores;
        this.plain = plain;
    }

    static void run(Run run) throws IOException, InterruptedException {
        Cores cores = Cores.ofThisProcess();
        Cores.compileLast();
        List<String> misses = new ArrayList<>();
        for (Client client : run.restarts().clients) {
            for (int rate : run.restarts().rates) {
                try (Workspace workspace = Workspace.open(run, "restarts")) {
                    MeasuredStore store = workspace.loadedWithHints(List.of("taskset", "-c", cores.own()));
                    try (PlainClient plain = new PlainClient(store.ca());
                            StatorClient java = store.client()) {
                        misses.addAll(new RestartsJob(run, store, cores, plain).measureAll(java, client, rate));
                    } finally {
                        Cores.move(ProcessHandle.current().pid(), cores.all());
                    }
                }
            }
        }
        if (!misses.isEmpty()) {
            throw new JobFailure("clients have noticed: " + String.join("; ", misses));
        }
    }

    /** Returns the events that the clients have noticed. */
    private List<String> measureAll(StatorClient java, Client client, int rate)
            throws IOException, InterruptedException {
        place(cores.all(), cores.all(), NODES - 1);
        store.settle();
        Users.warmUp(java, run);
        plain.useOnly(store.nodes());
        try (Users users =
                client == Client.JAVA ? Users.atRate(java, run.data(), rate) : Users.atRate(plain, run.data(), rate)) {
            Thread.sleep(run.phase().toMillis()); // the client compiles, and the nodes compact
            place(cores.shared(), cores.own(), NODES - 1);
            Users.Window warm = warmWindow(users);
            for (Event event : EnumSet.copyOf(run.restarts().events)) {
                measure(event, client, rate, users, warm);
            }
        }
        return misses;
    }

    /** Returns the median of some parts of a phase, since one stall of the machine would make every ratio pass. */
    private Users.Window warmWindow(Users users) throws InterruptedException {
        var _ = users.takeWindow();
        List<Users.Window> parts = new ArrayList<>();
        while (parts.size() < WARM_PARTS) {
            Thread.sleep(run.phase().toMillis() / WARM_PARTS);
            parts.add(users.takeWindow());
        }
        parts.sort(Comparator.comparingDouble(Users.Window::p99Millis));
        return parts.get(WARM_PARTS / 2);
    }

    private void measure(Event event, Client client, int rate, Users users, Users.Window warm)
            throws IOException, InterruptedException {
        var _ = users.takeWindow();
        Meter meter = new Meter(store);
        double stolenBefore = Proc.machineTimes().stolenSeconds();
        Optional<Subprocess> move = begin(event);
        double seconds = meter.seconds();
        Users.Window until = users.takeWindow();
        if (move.isPresent()) {
            move.get().await();
        }
        Thread.sleep(run.phase().toMillis());
        Users.Window after = users.takeWindow();

        Map<String, Object> details = new LinkedHashMap<>();
        details.put("client", word(client));
        details.put("perSecond", rate);
        details.put("secondsUntilReady", Report.rounded(seconds));
        details.put("p99MillisWarm", Report.rounded(warm.p99Millis()));
        details.put("p99MillisUntilReady", Report.rounded(until.p99Millis()));
        details.put("p99MillisAfter", Report.rounded(after.p99Millis()));
        details.put("failedUntilReady", until.failed());
        details.put("failedAfter", after.failed());
        details.put(
                "stolenCores", Report.rounded((Proc.machineTimes().stolenSeconds() - stolenBefore) / meter.seconds()));
        if (until.failed() + after.failed() > 0) {
            Progress.say("the last failure: %s", after.lastError());
        }
        run.report().row(word(event), meter.cost(), details);
        boolean mayFail = event == Event.KILL && client == Client.PLAIN;
        if (Math.max(until.p99Millis(), after.p99Millis()) > RATIO_MAX * warm.p99Millis()
                || after.failed() + (mayFail ? 0 : until.failed()) > 0) {
            misses.add(word(event) + " with the " + word(client) + " client at " + rate + " a second");
        }
    }

    /** Returns when the last node is ready, with the command that still moves partitions to it. */
    private Optional<Subprocess> begin(Event event) throws IOException, InterruptedException {
        switch (event) {
            case RESTART, KILL -> {
                place(cores.shared(), cores.own(), NODES - 1);
                restart(NODES - 1, event == Event.KILL);
            }
            case ROLLING -> {
                for (int index = 0; index < NODES; index++) {
                    place(cores.all(), cores.own(), index);
                    restart(index, false);
                }
            }
            case JOIN -> {
                place(cores.all(), cores.all(), NODES - 1);
                return Optional.of(join());
            }
        }
        return Optional.empty();
    }

    /** A Service drops a pod before its node stops, and at once when its process has ended. */
    private void restart(int index, boolean isKilled) throws IOException, InterruptedException {
        List<Node> others = new ArrayList<>(store.nodes());
        Node node = others.remove(index);
        if (isKilled) {
            ProcessHandle.of(node.pid()).orElseThrow().destroyForcibly(); // the supervisor starts it again
            plain.useOnly(others);
        } else {
            plain.useOnly(others);
            store.command("stop", node.name()).await();
            store.command("start", node.name()).await();
        }
        run.waiting().until(node.name() + " to be ready", () -> Waiting.unless(node.isReady(), "it is not"));
        plain.useOnly(store.nodes());
    }

    private Subprocess join() throws IOException, InterruptedException {
        Subprocess apply = store.addNode();
        run.waiting().until("a fourth node", () -> {
            var _ = apply.obstacle(); // throws if the command has failed
            List<Node> nodes = store.nodes();
            return Waiting.unless(nodes.size() > NODES && nodes.get(NODES).isReady(), "it is not ready");
        });
        plain.useOnly(store.nodes());
        return apply;
    }

    /** Moves one node to its cores, and the other nodes and the clients to theirs. */
    private void place(String ofOthers, String ofNode, int index) throws IOException, InterruptedException {
        Cores.move(ProcessHandle.current().pid(), ofOthers);
        List<Node> nodes = store.nodes();
        for (int other = 0; other < nodes.size(); other++) {
            Cores.move(nodes.get(other).pid(), other == index ? ofNode : ofOthers);
        }
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
