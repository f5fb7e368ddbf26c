package dev.stator.e2e.soak;

import dev.stator.e2e.large.JobFailure;
import dev.stator.e2e.large.Node;
import dev.stator.e2e.large.Proc;
import dev.stator.e2e.large.RunningCommands;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Drops the packets between nodes with iptables. {@code e2e/soak} gives the run a network namespace of its own, so the
 * rules affect no other process and end with the run.
 *
 * <p>All nodes have one address, so a rule knows a caller only by the port of an open connection. A cut therefore drops
 * the open connections between its two sides, and new connections of any node to one of them.
 */
final class Firewall {
    private static final List<String> PORTS = List.of("internode.port", "link.port");

    private final RunningCommands commands;
    private final Path rules;

    Firewall(RunningCommands commands, Path directory) {
        this.commands = commands;
        this.rules = directory.resolve("firewall-rules");
    }

    static boolean isPossible() {
        return Boolean.getBoolean("soak.hasOwnNetwork");
    }

    /** Cuts each node of one side off from each node of the other. Clients still reach all of them. */
    void cut(List<Node> one, List<Node> other) throws IOException, InterruptedException {
        List<Integer> ports = new ArrayList<>();
        for (Node node : Stream.concat(one.stream(), other.stream()).toList()) {
            ports.addAll(ports(node));
        }
        List<String> matches = new ArrayList<>();
        ports.forEach(port -> matches.add("--syn --dport " + port));
        replaceRules(matches); // first, so that no connection is opened after the others are listed
        int newConnections = matches.size();
        addConnections(one, other, matches);
        addConnections(other, one, matches);
        if (matches.size() == newConnections) {
            throw new JobFailure("no connection was found between " + one + " and " + other);
        }
        replaceRules(matches);
    }

    void heal() throws IOException, InterruptedException {
        replaceRules(List.of());
    }

    private static void addConnections(List<Node> callers, List<Node> called, List<String> matches) throws IOException {
        for (Node node : called) {
            for (int port : ports(node)) {
                for (Node caller : callers) {
                    for (int from : Proc.portsConnectedTo(port, caller.pid())) {
                        matches.add("--sport " + from + " --dport " + port);
                        matches.add("--sport " + port + " --dport " + from);
                    }
                }
            }
        }
    }

    private static List<Integer> ports(Node node) throws IOException {
        Properties properties = new Properties();
        try (Reader reader = Files.newBufferedReader(node.data().resolveSibling("node.properties"))) {
            properties.load(reader);
        }
        return PORTS.stream().map(properties::getProperty).map(Integer::valueOf).toList();
    }

    private void replaceRules(List<String> matches) throws IOException, InterruptedException {
        if (!isPossible()) {
            throw new IllegalStateException("the run shares its network with other processes");
        }
        Files.writeString(
                rules,
                matches.stream()
                        .map(match -> "-A INPUT -p tcp " + match + " -j DROP\n")
                        .collect(Collectors.joining("", "*filter\n", "COMMIT\n")));
        commands.start(List.of("iptables-restore", rules.toString())).await();
    }
}
