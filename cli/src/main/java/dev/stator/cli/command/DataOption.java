package dev.stator.cli.command;

import dev.stator.cli.local.ClusterDirectory;
import dev.stator.cli.local.Failure;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that names the local cluster of a command. */
public final class DataOption {
    @Option(
            names = "--data",
            paramLabel = "DIR",
            description =
                    "The local cluster's directory (default: in .stator, by the store's name or the only one there).")
    private @Nullable Path data;

    boolean isGiven() {
        return data != null;
    }

    public ClusterDirectory directory() throws Failure {
        return data == null ? ClusterDirectory.find(Path.of("")) : new ClusterDirectory(data);
    }

    /** Returns the directory of the present cluster, or of this store's where there is none. */
    public ClusterDirectory presentOr(String store) throws Failure {
        return data == null ? ClusterDirectory.presentOr(Path.of(""), store) : new ClusterDirectory(data);
    }

    /** Returns the directory of this store's cluster, whether it exists or not. */
    public ClusterDirectory directoryOf(String store) {
        return data == null ? ClusterDirectory.ofStore(Path.of(""), store) : new ClusterDirectory(data);
    }

    /** Returns the directory of one of several clusters. The option then names their parent. */
    public ClusterDirectory below(String name) {
        return data == null ? directoryOf(name) : new ClusterDirectory(data.resolve(name));
    }
}
