package dev.stator.e2e.sessions;

import dev.stator.testkit.Eventually;
import dev.stator.testkit.TestPorts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Running instances of an application, which stop with the test. */
final class Instances implements AutoCloseable {
    private record Instance(URI url, Process process, Path log) {}

    private final List<Instance> instances = new ArrayList<>();

    private Instances() {}

    /** Starts one instance of each application, and returns once all serve. Their logs go into the directory. */
    static Instances start(Path directory, Application... applications) throws IOException {
        Instances started = new Instances();
        try {
            List<Integer> ports = TestPorts.free(applications.length);
            for (int i = 0; i < applications.length; i++) {
                started.launch(applications[i], ports.get(i), directory);
            }
            for (Instance instance : started.instances) {
                awaitStart(instance);
            }
            return started;
        } catch (IOException | RuntimeException | AssertionError e) {
            started.close();
            throw e;
        }
    }

    /** Returns the address of an instance. Any number selects one. */
    URI url(int index) {
        return instances.get(index % instances.size()).url();
    }

    @Override
    public void close() {
        instances.forEach(
                instance -> instance.process().destroyForcibly().onExit().join());
    }

    private void launch(Application application, int port, Path directory) throws IOException {
        Path log = directory.resolve("application-" + port + ".log");
        Process process = application
                .instance(port)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        instances.add(new Instance(URI.create("http://127.0.0.1:" + port), process, log));
    }

    private static void awaitStart(Instance instance) throws IOException {
        Eventually.await("the start of " + instance.url())
                .until(() -> !instance.process().isAlive()
                        || new Browser().get(instance.url(), "/open/alive").status() == 200);
        if (!instance.process().isAlive()) {
            throw new AssertionError("the application has exited:\n" + Files.readString(instance.log()));
        }
    }
}
