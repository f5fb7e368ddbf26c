package dev.stator.cli.command.cluster;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.stator.cli.command.DataOption;
import dev.stator.cli.command.Subcommand;
import dev.stator.cli.command.Table;
import dev.stator.cli.local.ClusterFile;
import dev.stator.operator.plan.status.FullReplication;
import dev.stator.ring.link.LinkReport;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code stator status}. */
@Command(
        name = "status",
        description =
                "Shows the nodes of the local cluster: state, share of the data against its target, hints and disk.")
public final class StatusCommand extends Subcommand {
    @Option(names = "--json", description = "Print JSON, for programs.")
    private boolean isJson;

    @Mixin
    private DataOption data = new DataOption();

    @Override
    public Integer call() throws Exception {
        ClusterStatus status = ClusterStatus.read(ClusterFile.read(data.directory()));
        if (isJson) {
            terminal().out().println(new ObjectMapper().writeValueAsString(status.asMap()));
        } else {
            print(status);
        }
        return 0;
    }

    private void print(ClusterStatus status) {
        long epoch = status.epoch();
        List<Map<String, Object>> nodes = status.nodes();
        terminal().out().println("store " + status.name() + ", ring epoch " + (epoch == 0 ? "unknown" : epoch));
        terminal().out().println();
        Table table = new Table(
                "NODE", "STATE", "SEEN BY PEERS", "PID", "PARTITIONS", "SHARE", "TARGET", "HINTS", "DISK", "URL");
        for (Map<String, Object> node : nodes) {
            table.row(
                    String.valueOf(node.get("name")),
                    String.valueOf(node.get("state")),
                    String.valueOf(node.get("seen")),
                    node.get("pid") == null ? "-" : String.valueOf(node.get("pid")),
                    String.valueOf(node.getOrDefault("owned", "-")),
                    share(node, "actualShare"),
                    share(node, "targetShare"),
                    node.get("hintedBytes") == null ? "-" : node.get("hintedBytes") + " B",
                    disk(node),
                    String.valueOf(node.get("url")));
        }
        table.print(terminal().out());
        FullReplication.Verdict copies = status.fullReplication();
        terminal().out().println();
        terminal()
                .out()
                .println(
                        copies.answer() == FullReplication.Answer.YES
                                ? "All replicas are in sync."
                                : "Replicas may differ: " + copies.message() + ".");
        status.links().forEach(link -> terminal().out().println(sentence(link)));
        for (Map<String, Object> node : nodes) {
            if (node.get("inDoubt") != null) {
                terminal().out().println();
                terminal()
                        .out()
                        .println(node.get("name") + " is quarantined (in doubt) and serves no requests: "
                                + node.get("inDoubt") + ". docs/OPERATIONS.md says what to do");
            }
        }
    }

    static String sentence(LinkReport link) {
        return "Link to " + link.name() + ": " + link.state() + ", lag " + link.lagSeconds() + " s"
                + (link.message().isEmpty() ? "." : ": " + link.message() + ".");
    }

    /** Formats the used share of a disk, and its state where that is not "ok". */
    private static String disk(Map<String, Object> node) {
        if (!(node.get("diskUsedShare") instanceof Double share)) {
            return "-";
        }
        String state = String.valueOf(node.get("diskState"));
        return Table.percent(share) + (state.equals("ok") ? "" : " " + state);
    }

    private static String share(Map<String, Object> node, String field) {
        return node.get(field) instanceof Double share ? Table.percent(share) : "-";
    }
}
