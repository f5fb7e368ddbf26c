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
import dev.stator.ring.status.StatusDocument;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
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
        PrintStream out = terminal().out();
        out.println("store " + status.name() + ", ring epoch " + (status.epoch() == 0 ? "unknown" : status.epoch()));
        out.println();
        table(status).print(out);
        out.println();
        FullReplication.Verdict copies = status.fullReplication();
        out.println(
                copies.answer() == FullReplication.Answer.YES
                        ? "All replicas are in sync."
                        : "Replicas may differ: " + copies.message() + ".");
        status.links().forEach(link -> out.println(sentence(link)));
        ClusterDirectory directory = data.directory();
        for (NodeRow row : status.nodes()) {
            String name = row.node().name();
            LastExit.recent(directory, name).ifPresent(exit -> out.println("\n" + exit));
            row.quarantine().ifPresent(why -> {
                out.println("\n" + name + " is quarantined (in doubt) and serves no requests: " + why + ".");
                out.println(remedies(directory, name));
            });
        }
    }

    private static Table table(ClusterStatus status) {
        Table table = new Table(
                "NODE", "STATE", "SEEN BY PEERS", "PID", "PARTITIONS", "SHARE", "TARGET", "HINTS", "DISK", "URL");
        for (NodeRow row : status.nodes()) {
            table.row(
                    row.node().name(),
                    row.state(),
                    row.seenBy(status.peers()),
                    number(row.node().pid(), ""),
                    row.partitions().map(String::valueOf).orElse("-"),
                    row.member()
                            .map(member -> Table.percent(member.actualShare))
                            .orElse("-"),
                    row.member()
                            .map(member -> Table.percent(member.targetShare))
                            .orElse("-"),
                    number(row.hintedBytes(), " B"),
                    row.status().map(said -> disk(said.disk)).orElse("-"),
                    row.node().url());
        }
        return table;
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
    private static String disk(StatusDocument.Disk disk) {
        return disk.usedShare == null
                ? "-"
                : Table.percent(disk.usedShare) + (disk.state.equals("ok") ? "" : " " + disk.state);
    }

    private static String number(OptionalLong number, String unit) {
        return number.isPresent() ? number.getAsLong() + unit : "-";
    }
}
