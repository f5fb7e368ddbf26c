package dev.stator.cli.command.cluster;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.stator.cli.command.DataOption;
import dev.stator.cli.command.Subcommand;
import dev.stator.cli.command.Table;
import dev.stator.cli.local.ChangeState;
import dev.stator.cli.local.ClusterDirectory;
import dev.stator.cli.local.ClusterFile;
import dev.stator.cli.local.Failure;
import dev.stator.cli.local.LastExit;
import dev.stator.cli.local.LocalCommands;
import dev.stator.operator.plan.status.FullReplication;
import dev.stator.ring.change.TransferRate;
import dev.stator.ring.link.LinkReport;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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
        Optional<ChangeState> move = move();
        if (isJson) {
            Map<String, Object> all = status.asMap();
            move.ifPresent(state -> all.put("move", fields(state)));
            terminal().out().println(new ObjectMapper().writeValueAsString(all));
        } else {
            print(status);
            move.ifPresent(state -> terminal()
                    .out()
                    .printf(Locale.ROOT, "Moving %,d replicas%s.%n", state.left(), state.describeRate()));
        }
        return 0;
    }

    /** Returns the change of the ring while replicas are left to move. Only a running supervisor knows it. */
    private Optional<ChangeState> move() {
        try {
            return Optional.of(LocalCommands.change(data.directory())).filter(state -> state.left() > 0);
        } catch (Failure e) {
            return Optional.empty();
        }
    }

    private static Map<String, Object> fields(ChangeState move) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("replicasLeft", move.left());
        TransferRate rate = Objects.requireNonNullElse(move.rate(), TransferRate.NONE);
        rate.secondsFor(move.left()).ifPresent(seconds -> {
            fields.put("bytesPerSecond", rate.bytesPerSecond());
            fields.put("secondsLeft", seconds);
        });
        return fields;
    }

    private void print(ClusterStatus status) throws Failure {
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
            LastExit.recent(data.directory(), String.valueOf(node.get("name")))
                    .ifPresent(exit -> terminal().out().println("\n" + exit));
            if (node.get("inDoubt") != null) {
                terminal().out().println();
                terminal()
                        .out()
                        .println(node.get("name") + " is quarantined (in doubt) and serves no requests: "
                                + node.get("inDoubt") + ".");
                terminal().out().println(remedies(data.directory(), String.valueOf(node.get("name"))));
            }
        }
    }

    private static String remedies(ClusterDirectory directory, String node) {
        String restart = directory.command("stop " + node) + ", then ";
        return "  Only if the other owners have every acknowledged write, replace its disk: "
                + restart + directory.command("start " + node + " --wipe")
                + "\n  To accept a loss and serve what the disk has: "
                + restart + directory.command("start " + node + " --accept-rollback")
                + "\n  See \"A quarantined node\" in docs/OPERATIONS.md.";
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
