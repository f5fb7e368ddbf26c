package dev.stator.e2e.large;

import java.io.IOException;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The jobs that the command line can name. */
enum Job {
    LOAD,
    SIZING,
    DELETE,
    PREFIX,
    NODE_RETURNS,
    REFILL,
    MOVE,
    MOVE_LIGHT,
    MOVE_SATURATED,
    FILL,
    REGION_RETURNS,
    LATENCY,
    RESTARTS,
    IMPORT,
    BATCH,
    BACKUP,
    RESTORE,
    BACKUPS;

    static Job named(String word) {
        return Stream.of(values())
                .filter(job -> job.word().equals(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("--jobs: '" + word + "' is none of " + words()));
    }

    static String words() {
        return Stream.of(values()).map(Job::word).collect(Collectors.joining(","));
    }

    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Runs this job, after the jobs whose stores it needs and which no earlier run has kept. */
    void run(Run run) throws IOException, InterruptedException {
        if (this != LOAD && this != IMPORT && !run.has(LoadJob.LOADED)) {
            LOAD.run(run);
        }
        if (this == REGION_RETURNS && !run.has(FillJob.FILLED)) {
            FILL.run(run);
        }
        Progress.say("%s begins", word());
        switch (this) {
            case LOAD -> LoadJob.run(run);
            case SIZING -> SizingJob.run(run);
            case DELETE -> DeleteJob.run(run);
            case PREFIX -> PrefixJob.run(run);
            case NODE_RETURNS -> NodeReturnsJob.run(run);
            case REFILL -> RefillJob.run(run);
            case MOVE -> MoveJob.run(run);
            case MOVE_LIGHT -> MoveJob.besideUsers(run, false);
            case MOVE_SATURATED -> MoveJob.besideUsers(run, true);
            case FILL -> FillJob.run(run);
            case REGION_RETURNS -> RegionReturnsJob.run(run);
            case LATENCY -> LatencyJob.run(run);
            case RESTARTS -> RestartsJob.run(run);
            case IMPORT -> ImportJob.run(run);
            case BATCH -> BatchJob.run(run);
            case BACKUP -> BackupJob.run(run);
            case RESTORE -> RestoreJob.run(run);
            case BACKUPS -> BackupJob.runIncremental(run);
        }
    }
}
