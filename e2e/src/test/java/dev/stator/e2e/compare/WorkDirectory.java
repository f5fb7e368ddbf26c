package dev.stator.e2e.compare;

import dev.stator.e2e.large.DataSet;
import dev.stator.e2e.large.FileTrees;
import dev.stator.e2e.large.JobFailure;
import dev.stator.e2e.large.Progress;
import dev.stator.e2e.large.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The directory that holds the systems. One run uses it at a time. Closing it, or a signal, stops what it started. */
final class WorkDirectory implements AutoCloseable {
    private final Path path;
    private final boolean keeps;
    private final boolean isTemporary;
    private final FileChannel lock;
    private final List<Contender> systems = new ArrayList<>();
    private boolean isClosed;

    private WorkDirectory(Path path, boolean keeps, boolean isTemporary) throws IOException {
        this.path = Files.createDirectories(path).toRealPath();
        this.keeps = keeps;
        this.isTemporary = isTemporary;
        this.lock = FileChannel.open(path.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (lock.tryLock() == null) {
            lock.close();
            throw new JobFailure("another comparison uses " + path + "; wait for its end, or give another --dir");
        }
    }

    /** @param chosen without it, a new directory is made, and deleted at the end */
    static WorkDirectory open(@Nullable Path chosen, boolean keeps) throws IOException {
        Path path = chosen != null
                ? chosen
                : Files.createTempDirectory(Files.createDirectories(Compare.CHECKOUT.resolve(".stator")), "compare-");
        WorkDirectory directory = new WorkDirectory(path, keeps, chosen == null);
        Runtime.getRuntime().addShutdownHook(new Thread(directory::closeOnSignal, "stop"));
        return directory;
    }

    synchronized Contender add(SystemSpec spec, DataSet data, Waiting waiting) throws IOException {
        Contender system = new Contender(spec, data, path, waiting);
        systems.add(system);
        return system;
    }

    /** Returns the names of the systems that earlier runs have started. */
    List<String> names() throws IOException {
        try (Stream<Path> files = Files.list(path)) {
            return files.filter(Contender::livesIn)
                    .map(file -> file.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }

    @Override
    public synchronized void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        try (lock) {
            for (Contender system : systems) {
                system.leave(keeps);
            }
            if (isTemporary) {
                FileTrees.delete(path);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The run fails when its nodes end under it. Those errors would mislead, so they are not printed. */
    private synchronized void closeOnSignal() {
        if (!isClosed) {
            Progress.say("a signal ends the comparison");
            close();
            System.err.close();
        }
    }
}
