package dev.stator.node.sim;

import static dev.stator.node.sim.Scheduler.MILLIS;
import static dev.stator.node.sim.Scheduler.SECONDS;

import dev.stator.node.message.Condition;
import dev.stator.node.version.Spelled;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs one seed:
 *
 * <ol>
 *   <li>Chaos: users send requests, and the faults of the swarm strike.
 *   <li>All faults end, and the cluster gets time to converge.
 *   <li>Each key is read twice at each member, and all requests must succeed.
 *   <li>The checkers look at the final state.
 * </ol>
 */
public final class Simulation {
    private static final long SETTLE_NANOS = 20 * SECONDS;
    private static final long CONVERGE_NANOS = 300 * SECONDS;
    private static final long ROUND_NANOS = 6 * SECONDS;
    private static final int CALM_TIMEOUT_MILLIS = 5_000;
    private static final int AUDITOR = -1;

    /**
     * @param violations the violated promises
     * @param counts how often each event was seen
     */
    public record Verdict(
            long seed,
            String swarm,
            List<String> violations,
            Map<String, long[]> counts,
            long virtualNanos,
            long events,
            long traceHash) {}

    private final long seed;
    private final Scheduler scheduler = new Scheduler();
    private final Chance chance;
    private final Swarm swarm;
    private final Trace trace;
    private final History history;
    private final SimCluster cluster;
    private final Requests requests;
    private final Trim trim;
    private final List<Key> keys = new ArrayList<>();
    private @Nullable ListedKeys listedKeys;

    private Simulation(long seed, Trim trim, boolean isTraced, Consumer<String> lines) {
        this.seed = seed;
        this.trim = trim;
        this.chance = new Chance(seed);
        this.swarm = Swarm.drawn(chance.fork("swarm"));
        this.trace = new Trace(scheduler, isTraced, lines);
        this.history = new History(trace);
        this.cluster = new SimCluster(swarm, scheduler, trace, history, chance.fork("cluster"));
        this.requests = new Requests(cluster);
        if (swarm.purpose == Purpose.PATCHES) {
            checkPatches();
        } else if (swarm.purpose == Purpose.RENEWALS) {
            checkRenewals();
        } else {
            checkValues();
        }
        for (int i = 0; i < swarm.keys; i++) {
            if (trim.includes(Trim.key(i))) {
                keys.add(key(i));
            }
        }
    }

    private void checkStore() {
        history.add(new BasicPromises(history, cluster));
        history.add(new Fences(history));
        history.add(new DiskSpace(history, cluster));
        history.add(new QuarantinedNodes(history));
        history.add(cluster.copies());
    }

    private void checkPatches() {
        PatchAttempts attempts = new PatchAttempts(history);
        Purges purges = new Purges(history, cluster);
        history.add(attempts);
        checkStore();
        history.add(purges);
        history.add(new HintDeletions(history, cluster, purges));
        history.add(new AckedWrites(history, cluster, purges));
        Questions questions = new Questions(cluster);
        HiddenWrites hidden = new HiddenWrites(history, cluster, questions, purges);
        attempts.whenDecided((made, before) ->
                hidden.decided(made.maker(), made.write(), made.state().known()));
        history.add(questions);
        history.add(hidden);
        history.add(new PatchPromises(history, cluster, attempts, questions, purges));
        history.add(new NestedMembers(history, attempts, purges));
        if (swarm.appliesPatchesInTurn) {
            PatchesInTurn turns = new PatchesInTurn(history);
            attempts.whenDecided(
                    (made, before) -> turns.decided(made, made.state().known().union(purges.purged(made.key()))));
        }
    }

    private void checkRenewals() {
        checkStore();
        history.add(swarm.isLastWriteWins() ? new RegisterPurges(history, cluster) : new Purges(history, cluster));
        history.add(new Renewals(history, cluster));
    }

    private void checkValues() {
        VersionRegistry registry = new VersionRegistry(history);
        history.add(new AbandonedWrites(history, cluster, registry));
        history.add(registry);
        history.add(new Expiries(history, registry));
        history.add(new Returned(history, cluster, registry));
        checkStore();
        if (swarm.isLastWriteWins()) {
            RegisterPurges purges = new RegisterPurges(history, cluster);
            history.add(purges);
            history.add(new Registers(history, cluster, registry, purges));
        } else {
            Purges purges = new Purges(history, cluster);
            history.add(purges);
            history.add(new HintDeletions(history, cluster, purges));
            history.add(new KnownVersions(history, registry, purges));
            history.add(new AckedWrites(history, cluster, purges));
            Questions questions = new Questions(cluster);
            HiddenWrites hidden = new HiddenWrites(history, cluster, questions, purges);
            registry.whenMade((made, state) -> hidden.decided(made.maker(), made.write(), state.known()));
            history.add(questions);
            history.add(hidden);
            history.add(new OneVersion(history, cluster));
            history.add(new StalledAttempts(history, registry, purges));
            if (swarm.purpose == Purpose.QUIET_KEYS) {
                Outages outages = new Outages(history, cluster);
                registry.whenMade((made, state) -> outages.decided(made.write(), state.known()));
                history.add(outages);
            }
            if (swarm.purpose == Purpose.DAMAGE) {
                history.add(new DamagedBlobs(history));
            }
            history.add(new RecentWrites(history, cluster));
            history.add(new Conditions(history, registry, cluster));
            history.add(new AppliedAnswers(history, cluster, registry, purges));
            history.add(new Forwards(history, cluster));
            if (swarm.hasLists) {
                listedKeys = new ListedKeys(history, cluster, registry, purges);
                history.add(listedKeys);
            }
        }
    }

    private static Key key(int number) {
        return Key.of("k" + number);
    }

    /** Runs one seed. If {@code isTraced}, its trace goes to {@code lines}. */
    public static Verdict run(long seed, boolean isTraced, Consumer<String> lines) {
        return run(seed, Trim.NONE, isTraced, lines);
    }

    static Verdict run(long seed, Trim trim, boolean isTraced, Consumer<String> lines) {
        return new Simulation(seed, trim, isTraced, lines).run();
    }

    /** Describes the swarm of a seed. */
    public static String described(long seed) {
        return swarmOf(seed).described();
    }

    /** Returns the swarm of a seed. */
    static Swarm swarmOf(long seed) {
        return Swarm.drawn(new Chance(seed).fork("swarm"));
    }

    /**
     * Runs a seed until its first violation, and returns that or an empty text.
     *
     * @param trim the parts to leave out, as the text of a {@link Trim}; may be empty
     */
    public static String firstViolation(long seed, String trim) {
        Simulation simulation = new Simulation(seed, Trim.parse(trim), false, line -> {});
        simulation.history.whenViolated(simulation.scheduler::halt);
        try {
            simulation.run();
        } catch (Scheduler.HaltedException e) { // the first violation has ended the run
        }
        List<String> violations = simulation.history.violations();
        return violations.isEmpty() ? "" : violations.get(0);
    }

    private Verdict run() {
        cluster.start();
        long begin = SECONDS;
        long end = begin + trim.chaosNanos(swarm);
        scheduler.after(begin, () -> {
            for (int i = 0; i < swarm.users; i++) {
                List<Key> own = keysOf(i);
                if (!trim.includes(Trim.user(i)) || own.isEmpty()) {
                    continue;
                }
                if (swarm.purpose == Purpose.PATCHES) {
                    new Shopper(cluster, requests, i, own, chance.fork("user" + i), end).scheduleNext();
                } else if (swarm.purpose == Purpose.RENEWALS) {
                    new Visitor(cluster, requests, i, own, chance.fork("user" + i), end).scheduleNext();
                } else {
                    new User(cluster, requests, i, own, trim.requestKindsOf(swarm), chance.fork("user" + i), end)
                            .scheduleNext();
                }
            }
            if (listedKeys != null) {
                new Lister(cluster, listedKeys, chance.fork("lister"), end).scheduleNext();
            }
            if (swarm.hasMoves()) {
                cluster.planner().start();
            }
            if (swarm.purpose == Purpose.PURGE_RACES) {
                new PurgeRaces(cluster, requests, chance.fork("races")).start(end);
            }
            new FaultInjector(cluster, chance.fork("nemesis"), end).start(trim.faultsOf(swarm));
        });
        scheduler.runUntil(end);
        cluster.heal();
        scheduler.runUntil(end + (cluster.copies().exist() ? CopiedDisks.QUIET_NANOS : 0) + SETTLE_NANOS);
        converge();
        requests.calm();
        audit();
        return new Verdict(
                seed,
                swarm.described(),
                history.violations(),
                history.counts(),
                scheduler.now(),
                scheduler.events(),
                trace.hash());
    }

    private void converge() {
        Convergence converged = new Convergence(cluster, keys);
        long begin = scheduler.now();
        while (!converged.differences().isEmpty()) {
            if (scheduler.now() - begin >= CONVERGE_NANOS) {
                converged.differences().forEach(what -> history.violated("nodes converge without reads", what));
                return;
            }
            cluster.run(SECONDS);
        }
        history.count("converged after " + ((scheduler.now() - begin) / SECONDS + 19) / 20 * 20 + " s");
    }

    private List<Key> keysOf(int user) {
        if (!swarm.hasPrivateKeys) {
            return keys;
        }
        List<Key> own = new ArrayList<>();
        for (int i = user; i < swarm.keys; i += swarm.users) {
            if (trim.includes(Trim.key(i))) {
                own.add(key(i));
            }
        }
        return own;
    }

    private void audit() {
        for (int round = 0; round < 2; round++) {
            for (Key key : keys) {
                for (SimNode node : cluster.remaining()) {
                    requests.get(AUDITOR, key, node, CALM_TIMEOUT_MILLIS, done -> {});
                    cluster.run(spacing());
                }
            }
            cluster.run(ROUND_NANOS);
        }
        history.onFinish(cluster);
        Chance dice = chance.fork("audit");
        for (Key key : keys) {
            UserWrite last = requests.write(id -> Spelled.write(
                    key, "text/plain", UserWrite.content(id, 0), "id" + id, Optional.empty(), Condition.NONE));
            requests.send(AUDITOR, last, dice.oneOf(cluster.remaining()), CALM_TIMEOUT_MILLIS, done -> {});
            cluster.run(spacing());
        }
        cluster.run(ROUND_NANOS);
    }

    /** Returns the time between two requests. Nodes that accept only two requests at a time get fewer of them. */
    private long spacing() {
        return swarm.operationsMax < 10 ? 3 * SECONDS : 50 * MILLIS;
    }
}
