package dev.stator.cli.backup.copy;

import dev.stator.cli.backup.format.BackupFolder;
import dev.stator.cli.backup.store.Source;
import java.io.IOException;
import java.util.Optional;

/**
 * Records why a backup may lack acknowledged writes. Each reason is a file in the backup's folder, and is written
 * before the checkpoint of the keys in question. So it reaches other shares, later runs, retention and restores. A
 * process records the first reason of each kind. Any thread.
 */
final class MissingWrites {
    private final Source source;
    private final BackupFolder folder;
    private boolean hasUnreachableNodes;
    private boolean hasIncompletePage;
    private boolean hasUnfinishedImport;

    MissingWrites(Source source, BackupFolder folder) {
        this.source = source;
        this.folder = folder;
    }

    synchronized void checkNodes() throws IOException {
        Optional<String> absence = hasUnreachableNodes ? Optional.empty() : source.absentWriteQuorum();
        if (absence.isPresent()) {
            record(absence.get());
            hasUnreachableNodes = true;
        }
    }

    /** @param reason as the node has given it */
    synchronized void pageIsIncomplete(String reason) throws IOException {
        if (!hasIncompletePage) {
            record(reason);
            hasIncompletePage = true;
        }
    }

    synchronized void importIsUnfinished(String reason) throws IOException {
        if (!hasUnfinishedImport) {
            record(reason);
            hasUnfinishedImport = true;
        }
    }

    private void record(String reason) throws IOException {
        folder.writeText("warning-" + BackupFolder.randomPartOfName() + ".txt", reason);
    }
}
