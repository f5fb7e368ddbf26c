package dev.stator.e2e.large;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Two stores, of which {@code eu} has the loaded keys. */
record Link(Workspace workspace, MeasuredStore eu, MeasuredStore us) {
    static final String OTHER_STORE = "us";

    /**
     * Links the running stores, and returns once all nodes of {@code eu} know it. The command is ended then, since it
     * would go on to ask the nodes for their status.
     */
    void connect(Waiting waiting) throws IOException, InterruptedException {
        Subprocess command = workspace.stator(List.of("up", "--detach", "--links", names()));
        waiting.until("the link", () -> {
            var _ = command.obstacle(); // throws if the command has failed
            return Waiting.unless(isKnownIn(eu) && isKnownIn(us), "a node has not read it");
        });
        command.process().destroy();
    }

    /** Starts the copies of two linked stores. */
    void upAsOriginals() throws IOException, InterruptedException {
        workspace
                .stator(List.of("up", "--detach", "--original", "--links", names()))
                .await();
    }

    /** Returns what keeps the link from being in step in both directions; empty if it is. */
    Optional<String> lag() throws IOException {
        Optional<String> outward = eu.linkStateOtherThan("InStep");
        return outward.isPresent() ? outward : us.linkStateOtherThan("InStep");
    }

    private static boolean isKnownIn(MeasuredStore store) throws IOException {
        for (Node node : store.nodes()) {
            if (node.status().path("links").isEmpty()) {
                return false;
            }
        }
        return true;
    }

    private String names() {
        return LoadJob.STORE + "=" + eu.directory() + "," + OTHER_STORE + "=" + us.directory();
    }
}
