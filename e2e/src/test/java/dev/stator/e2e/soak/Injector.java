package dev.stator.e2e.soak;

import dev.stator.e2e.large.Ballast;
import dev.stator.e2e.large.FileTrees;
import dev.stator.e2e.large.LocalStore;
import dev.stator.e2e.large.Metrics;
import dev.stator.e2e.large.Node;
import dev.stator.e2e.large.Progress;
import dev.stator.e2e.large.RunningCommands;
import dev.stator.e2e.large.Waiting;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Carries out the steps of a {@link Schedule}. Each returns when its fault has ended, and the stores may still recover.
 * The first node is never restarted after the upgrade, so that a leak has time to show.
 */
final class Injector {
    private static final List<Integer> WEIGHTS = List.of(70, 100, 130);
    private static final int USUAL_WEIGHT = 100;
    private static final List<Cut> CUTS = List.of(Cut.values());

    /** From 95 % a node refuses replicas of puts. */
    private static final double FULL_SHARE = 0.97;

    private final Settings settings;
    private final Stores stores;
    private final Backups backups;
    private final Firewall firewall;
    private final RunningCommands commands;
    private final Map<Integer, Integer> weights = new TreeMap<>();
    private int cuts;

    Injector(Settings settings, Stores stores, Backups backups, Firewall firewall, RunningCommands commands) {
        this.settings = settings;
        this.stores = stores;
        this.backups = backups;
        this.firewall = firewall;
        this.commands = commands;
    }

    void inject(Schedule.Step step, long recoveredMillis) throws IOException, InterruptedException {
        SplittableRandom random = new SplittableRandom(step.seed());
        List<Node> nodes = stores.main().nodes();
        int seconds = random.nextInt(settings.faultSecondsMax() / 5, settings.faultSecondsMax() + 1);
        Node any = nodes.get(random.nextInt(nodes.size()));
        Node restartable = nodes.get(random.nextInt(1, nodes.size()));
        switch (step.fault()) {
            case KILL -> {
                boolean isLinked = random.nextInt(nodes.size()) == 0;
                LocalStore store = isLinked ? stores.linked() : stores.main();
                kill(store, isLinked ? store.nodes().get(0) : restartable, seconds);
            }
            case PAUSE -> pause(any, seconds);
            case CUT -> cut(nodes, any, random, seconds);
            case FILL -> fill(any, seconds);
            case WIPE -> wipe(restartable, nodes.size());
            case SCALE -> scale(nodes);
            case WEIGHT -> changeWeight(random, nodes.size());
            case BACKUP -> {
                Progress.say("backing up");
                backups.make(recoveredMillis, true);
            }
        }
    }

    private void kill(LocalStore store, Node node, int seconds) throws IOException, InterruptedException {
        Progress.say("killing %s for %d s", node.name(), seconds);
        stores.stop(store, node.name(), "--kill");
        TimeUnit.SECONDS.sleep(seconds);
        stores.start(store, node.name());
    }

    private void pause(Node node, int seconds) throws IOException, InterruptedException {
        Progress.say("pausing %s for %d s", node.name(), seconds);
        commands.start(List.of("sh", "-c", "kill -STOP " + node.pid())).await();
        TimeUnit.SECONDS.sleep(seconds);
        commands.start(List.of("sh", "-c", "kill -CONT " + node.pid())).await();
    }

    private void cut(List<Node> nodes, Node node, SplittableRandom random, int seconds)
            throws IOException, InterruptedException {
        List<Node> others = nodes.stream().filter(each -> !each.equals(node)).toList();
        switch (CUTS.get(cuts++ % CUTS.size())) {
            case TWO_NODES -> {
                Node other = others.get(random.nextInt(others.size()));
                Progress.say("cutting %s off from %s for %d s", node.name(), other.name(), seconds);
                firewall.cut(List.of(node), List.of(other));
            }
            case ONE_NODE -> {
                Progress.say("cutting %s off from all nodes of its store for %d s", node.name(), seconds);
                firewall.cut(List.of(node), others);
            }
            case LINK -> {
                Progress.say("cutting the link between the stores for %d s", seconds);
                firewall.cut(nodes, stores.linked().nodes());
            }
        }
        TimeUnit.SECONDS.sleep(seconds);
        firewall.heal();
    }

    private void fill(Node node, int seconds) throws IOException, InterruptedException {
        Progress.say("filling the disk of %s for %d s", node.name(), seconds);
        Ballast ballast = new Ballast(node.data(), settings.diskCapacityBytes());
        double before = refusedPuts(node);
        commands.waiting().until(node.name() + " to refuse puts", () -> {
            ballast.fillTo(FULL_SHARE);
            return Waiting.unless(refusedPuts(node) > before, "it has refused none");
        });
        for (int second = 0; second < seconds; second++) {
            ballast.fillTo(FULL_SHARE); // the node frees what it can
            TimeUnit.SECONDS.sleep(1);
        }
        ballast.remove();
    }

    private static double refusedPuts(Node node) {
        Metrics metrics = node.metrics();
        return metrics.sum("stator_disk_full_total") + metrics.sum("stator_disk_scarce_total");
    }

    private void wipe(Node node, int nodes) throws IOException, InterruptedException {
        Progress.say("wiping the disk of %s", node.name());
        stores.stop(stores.main(), node.name(), "--kill");
        stores.start(stores.main(), node.name(), "--wipe");
        stores.apply(nodes, weights);
    }

    /** The volume of a node that has left is retained, and an administrator deletes it. */
    private void scale(List<Node> nodes) throws IOException, InterruptedException {
        boolean isOut = nodes.size() == Settings.NODES;
        Progress.say(isOut ? "adding a sixth node" : "removing the sixth node");
        stores.apply(isOut ? Settings.NODES + 1 : Settings.NODES, weights);
        if (!isOut) {
            FileTrees.delete(nodes.get(Settings.NODES).data());
        }
    }

    private void changeWeight(SplittableRandom random, int nodes) throws IOException, InterruptedException {
        int ordinal = random.nextInt(Settings.NODES);
        int before = weights.getOrDefault(ordinal, USUAL_WEIGHT);
        int weight = WEIGHTS.get((WEIGHTS.indexOf(before) + random.nextInt(1, WEIGHTS.size())) % WEIGHTS.size());
        Progress.say("changing the weight of node %d from %d to %d", ordinal, before, weight);
        weights.put(ordinal, weight);
        stores.apply(nodes, weights);
    }
}
