package dev.stator.cli.backup;

import dev.stator.cli.data.PrintableText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Records why a backup may lack acknowledged writes. Each reason is a file in the backup's folder, and is written
 * before the checkpoint of the keys in question. So it reaches other shares, later runs, retention and restores. A
 * process records the first reason of each kind. Any thread.
 */
final class MissingWrites {
    static final Pattern FILE = Pattern.compile("warning-[0-9a-f]{8}\\.txt");

    private final Source source;
    private final BackupFolder folder;
    private boolean hasUnreachableNodes;
    private boolean hasIncompletePage;

    MissingWrites(Source source, BackupFolder folder) {
        this.source = source;
        this.folder = folder;
    }

    /** Returns the reasons that all processes have recorded, each once. */
    static List<String> recorded(BackupFolder folder, Map<String, Destination.FileInfo> files) {
        TreeSet<String> reasons = new TreeSet<>();
        for (String file : files.keySet()) {
            if (FILE.matcher(file).matches()) {
                try {
                    folder.readText(file).map(PrintableText::all).ifPresent(reasons::add);
                } catch (IOException e) {
                    reasons.add(String.valueOf(e.getMessage()));
                }
            }
        }
        return new ArrayList<>(reasons);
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

    private void record(String reason) throws IOException {
        folder.writeText("warning-" + BackupFolder.randomPartOfName() + ".txt", reason);
    }
}
