package dev.stator.e2e.large;

import dev.stator.client.StatorClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Compares {@code stator backup} with {@code export}, and {@code restore} with {@code import}, and the users' p99
 * during a backup with that without. Backups go to a directory, and the export is compressed as they are. The job
 * {@code backups} compares an incremental backup with a full one.
 */
final class BackupJob {
    private static final int ROUNDS = 2;
    private static final int WARM_UP_PHASES = 3;
    private static final int KEYS_PER_CHANGE = 100;

    private final Run run;
    private final Workspace workspace;
    private final MeasuredStore store;
    private final String export;
    private final String backups;

    private BackupJob(Run run, Workspace workspace) throws IOException, InterruptedException {
        this.run = run;
        this.workspace = workspace;
        this.store = workspace.loaded();
        this.export = store.directory().resolveSibling("keys.jsonl.zst").toString();
        this.backups = store.directory().resolveSibling("backups").toString();
    }

    static void run(Run run) throws IOException, InterruptedException {
        try (Workspace workspace = Workspace.open(run, "backup")) {
            BackupJob job = new BackupJob(run, workspace);
            job.compareWithExport();
            job.compareLatencies();
            job.compareWithImport();
        }
    }

    static void runIncremental(Run run) throws IOException, InterruptedException {
        try (Workspace workspace = Workspace.open(run, "backups")) {
            new BackupJob(run, workspace).compareWithFull();
        }
    }

    /** The changed keys have consecutive numbers, so they are spread over the whole ring. */
    private void compareWithFull() throws IOException, InterruptedException {
        Measured full = backUp("full");
        run.report().row("backup-full", full.cost(), full.details());
        long changed = run.data().keys() / KEYS_PER_CHANGE;
        try (StatorClient client = store.client()) {
            new Loader(client, run.data()).put(0, changed);
        }
        store.settle();
        Measured next = backUp("next");
        Map<String, Object> details = next.details();
        details.put("changedKeys", changed);
        details.put("timePercent", percent(next.cost().seconds(), full.cost().seconds()));
        details.put("cpuPercent", percent(next.cost().cpuSeconds(), full.cost().cpuSeconds()));
        details.put("readPercent", percent((double) next.cost().readBytes(), (double)
                full.cost().readBytes()));
        details.put("storedPercent", percent((double) next.storedBytes(), (double) full.storedBytes()));
        run.report().row("backup-next", next.cost(), details);
    }

    /** @param cost of the nodes, in the time from the start of the command to its end */
    private record Measured(Cost cost, long storedBytes) {
        Map<String, Object> details() {
            return new LinkedHashMap<>(Map.of("storedBytes", storedBytes));
        }
    }

    private Measured backUp(String name) throws IOException, InterruptedException {
        Meter meter = new Meter(store);
        store.command("backup", "--to", backups, "--name", name).await();
        return new Measured(meter.cost(), FileTrees.bytes(Path.of(backups, name)));
    }

    private static double percent(double part, double whole) {
        return Report.rounded(100 * part / whole);
    }

    private void compareWithExport() throws IOException, InterruptedException {
        store.command("export", "-f", export).await(); // the nodes compile, and fill their caches
        for (int round = 0; round < ROUNDS; round++) {
            double exported = measure("export", store, 0, "export", "-f", export);
            FileTrees.delete(Path.of(backups)); // so that the backup is a full one
            measure("backup", store, exported, "backup", "--to", backups);
        }
    }

    private void compareLatencies() throws IOException, InterruptedException {
        try (StatorClient client = store.client()) {
            long perSecond;
            try (Users users = Users.atFullSpeed(client, run.data())) {
                Thread.sleep(WARM_UP_PHASES * run.phase().toMillis());
                var _ = users.takeWindow();
                Thread.sleep(run.phase().toMillis());
                perSecond =
                        Math.max(1, users.takeWindow().requests() / run.phase().toSeconds() / 3);
            }
            for (int round = 0; round < ROUNDS; round++) {
                compareLatencies(client, perSecond);
            }
        }
    }

    /** A whole backup, with the start of its JVM, and then as long without: compactions fall into both periods. */
    private void compareLatencies(StatorClient client, long perSecond) throws IOException, InterruptedException {
        FileTrees.delete(Path.of(backups));
        store.settle();
        try (Users users = Users.atRate(client, run.data(), perSecond)) {
            Thread.sleep(run.phase().toMillis() / 2);
            var _ = users.takeWindow();
            Meter meter = new Meter(store);
            store.command("backup", "--to", backups).await();
            Users.Window during = users.takeWindow();
            Cost cost = meter.cost();
            Thread.sleep(Math.round(cost.seconds() * 1_000));
            Users.Window without = users.takeWindow();
            Map<String, Object> details = new LinkedHashMap<>();
            details.put("perSecond", perSecond);
            details.put("failed", during.failed());
            details.put("p99MillisWithout", Report.rounded(without.p99Millis()));
            details.put("p99Millis", Report.rounded(during.p99Millis()));
            details.put("ratio", Report.rounded(during.p99Millis() / without.p99Millis()));
            run.report().row("backup-users", cost, details);
        }
    }

    private void compareWithImport() throws IOException, InterruptedException {
        store.down();
        double imported = intoNewStore("import", 0, "import", export);
        intoNewStore("restore", imported, "restore", "--from", backups);
    }

    private double intoNewStore(String row, double otherSeconds, String... command)
            throws IOException, InterruptedException {
        MeasuredStore empty = workspace.empty(row);
        empty.up();
        double seconds = measure(row, empty, otherSeconds, command);
        empty.down();
        return seconds;
    }

    /**
     * Returns how many seconds the command took.
     *
     * @param otherSeconds the time with which it is compared; 0 for none
     */
    private double measure(String row, MeasuredStore target, double otherSeconds, String... command)
            throws IOException, InterruptedException {
        target.settle();
        Meter meter = new Meter(target);
        target.command(command).await();
        Cost cost = meter.cost();
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("perSecond", Math.round(run.data().keys() / cost.seconds()));
        if (otherSeconds > 0) {
            details.put("ratio", Report.rounded(cost.seconds() / otherSeconds));
        }
        run.report().row(row, cost, details);
        return cost.seconds();
    }
}
