package dev.stator.cli.command.bulk;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.stator.cli.backup.Header;
import dev.stator.cli.backup.Summary;
import dev.stator.cli.command.Table;
import dev.stator.cli.command.Terminal;
import dev.stator.cli.data.PrintableText;
import dev.stator.ring.text.CountText;
import java.util.List;
import java.util.Locale;

/** Prints the backups of a place, as a table or as JSON Lines. */
final class BackupList {
    private static final ObjectMapper JSON = new ObjectMapper();

    private BackupList() {}

    static void print(List<Summary> backups, String place, boolean asJson, Terminal terminal) {
        if (backups.isEmpty()) {
            terminal.warn("there is no backup in " + place);
        } else if (asJson) {
            backups.forEach(backup ->
                    terminal.out().println(PrintableText.json(json(backup).toString())));
        } else {
            Table table = new Table("NAME", "STORE", "CLUSTER-ID", "BEGAN", "KEYS", "SIZE", "STATE");
            for (Summary backup : backups) {
                table.row(
                        PrintableText.all(backup.name()),
                        PrintableText.all(backup.header().map(Header::store).orElse("-")),
                        PrintableText.all(backup.header()
                                .map(header -> header.clusterId().split("-", 2)[0])
                                .orElse("-")),
                        backup.header()
                                .map(header -> CountText.time(header.began()))
                                .orElse("-"),
                        backup.contents()
                                .map(all -> String.format(Locale.ROOT, "%,d", all.keys()))
                                .orElse("-"),
                        backup.contents()
                                .map(all -> CountText.bytesWithDecimal(all.bytes()))
                                .orElse("-"),
                        state(backup) + remark(backup));
            }
            table.print(terminal.out());
        }
    }

    private static ObjectNode json(Summary backup) {
        ObjectNode line = JSON.createObjectNode().put("name", backup.name()).put("state", state(backup));
        backup.header().ifPresent(header -> line.put("store", header.store())
                .put("clusterId", header.clusterId())
                .put("owner", header.owner())
                .put("began", header.began().toString()));
        backup.contents().ifPresent(all -> line.put("ended", all.ended().toString())
                .put("keys", all.keys())
                .put("bytes", all.bytes())
                .put("parts", all.parts()));
        backup.problem().ifPresent(fault -> line.put("damage", fault));
        backup.warnings().forEach(reason -> line.withArray("warnings").add(reason));
        return line;
    }

    private static String remark(Summary backup) {
        return backup.problem()
                .map(fault -> ": " + PrintableText.all(fault))
                .or(() -> backup.warnings().stream().findFirst().map(reason -> ", but may lack writes: " + reason))
                .orElse("");
    }

    private static String state(Summary backup) {
        return backup.state().name().toLowerCase(Locale.ROOT);
    }
}
