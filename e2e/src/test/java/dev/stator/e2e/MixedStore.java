package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * A store that a release has started, and whose nodes start again as that release or as this checkout. Java reads its
 * file of options at each start, and the last class path counts.
 */
final class MixedStore implements AutoCloseable {
    private final Path directory;
    private final Path javaOptions;
    private final Cluster cluster;

    MixedStore(Release release, Path directory, int nodes) throws IOException {
        this.directory = directory;
        this.javaOptions = Files.createFile(directory.resolve("java-options"));
        Shell released = Shell.in(directory, release.built());
        released.set("STATOR_NODE_JAVA_OPTS", Shell.QUICK_START + " @" + javaOptions);
        this.cluster = Cluster.up(released, directory, Cluster.ofNodes(nodes));
    }

    Cluster cluster() {
        return cluster;
    }

    /** Starts a node that is down as this checkout, with these flags of {@code stator start}. */
    void startUpgraded(int index, String... flags) throws IOException {
        try (var jars = Files.newDirectoryStream(Path.of("../cli/target/lib"), "stator-node-*.jar")) {
            Path jar = jars.iterator().next().toRealPath();
            Path loaded = directory.resolve(cluster.node(index).name() + ".classes");
            start(index, "-cp '" + jar + "' '-Xlog:class+load:file=" + loaded + "'", flags);
            assertThat(loaded)
                    .content()
                    .contains("NodeMain source: " + jar.toFile().toURI());
        }
    }

    /** Starts a node that is down as the release, with these flags of {@code stator start}. */
    void startReleased(int index, String... flags) throws IOException {
        start(index, "", flags);
    }

    private void start(int index, String options, String... flags) throws IOException {
        Files.writeString(javaOptions, options);
        String[] words = Stream.concat(Stream.of(cluster.node(index).name()), Stream.of(flags))
                .toArray(String[]::new);
        cluster.inProcess("start", words).orFail();
    }

    @Override
    public void close() {
        cluster.close();
    }
}
