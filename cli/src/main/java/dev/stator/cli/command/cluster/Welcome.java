package dev.stator.cli.command.cluster;

import dev.stator.cli.local.ClusterDirectory;
import dev.stator.cli.local.ClusterFile;
import dev.stator.cli.local.LocalLinks;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Composes the output of {@code stator up}: addresses, and commands that can be pasted into a shell. Pure. */
final class Welcome {
    private Welcome() {}

    static List<String> lines(ClusterDirectory directory, ClusterFile cluster, String command, boolean isDetached) {
        List<String> lines = new ArrayList<>();
        lines.add("");
        lines.add("The store '" + cluster.name() + "' serves:");
        for (ClusterFile.Node node : cluster.nodes()) {
            lines.add("  " + node.name() + "  " + node.url() + "  console " + node.admin() + "/");
        }
        String ca = shown(cluster.ca());
        String root = shown(directory.root().toAbsolutePath());
        lines.add("CA file: " + ca);
        lines.add("Data:    " + root);

        String curl = "curl --cacert " + ca;
        String first = cluster.nodes().get(0).url() + "/v1/keys/basket";
        String last = cluster.nodes().getLast().url() + "/v1/keys/basket";
        String put = curl + " -X PUT --data-binary ";
        lines.add("");
        lines.add("Write at one node, read at another:");
        lines.add("  " + put + "milk " + first);
        lines.add("  " + curl + " -i " + last);
        lines.add("Two writes that replace the same version leave two versions (siblings):");
        lines.add("  SEEN=$(" + curl + " -s -o /dev/null -D - " + first
                + " | tr -d '\\r' | sed -n 's/^[Ss]tator-[Cc]ontext: *//p')");
        lines.add("  " + put + "milk,eggs -H \"Stator-Context: $SEEN\" " + first);
        lines.add("  " + put + "milk,tea -H \"Stator-Context: $SEEN\" " + last);
        lines.add("  " + curl + " -i " + first);
        lines.add("With this command:");
        lines.add("  " + command + " get basket --data " + root);
        lines.add("  " + command + " status --data " + root);
        lines.add("");
        lines.add(isDetached ? "Stop it with '" + command + " down --data " + root + "'." : "Ctrl-C stops it.");
        return lines;
    }

    static List<String> linked(List<LocalLinks.Store> stores, String command, boolean isDetached) {
        List<String> data = stores.stream()
                .map(store -> " --data " + shown(store.directory().root()))
                .toList();
        List<String> lines = new ArrayList<>();
        lines.add("");
        lines.add("The stores serve. Write in one, read in another:");
        lines.add("  " + command + " put basket milk" + data.get(0));
        lines.add("  " + command + " get basket" + data.get(1));
        lines.add("Addresses of nodes, and the state of links:");
        data.forEach(store -> lines.add("  " + command + " status" + store));
        lines.add(isDetached ? "Stop them with:" : "Ctrl-C stops the stores that have started here. Stop one with:");
        data.forEach(store -> lines.add("  " + command + " down" + store));
        return lines;
    }

    private static String shown(Path path) {
        return quoted(path.toString());
    }

    /** Quotes a word where a POSIX shell needs it. */
    static String quoted(String text) {
        return text.matches("[A-Za-z0-9_./+@%:,-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
