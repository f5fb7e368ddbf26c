package dev.stator.e2e.compare;

import dev.stator.e2e.large.DataSet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The three nodes of one system in their directory. An earlier run may have started them. */
interface Servers {
    int NODES = 3;

    /** Starts the nodes on the data that they have, and returns when they serve. */
    void start() throws IOException, InterruptedException;

    /** Gives all keys to nodes that run and that no client has used yet. */
    void load(DataSet data) throws IOException, InterruptedException;

    /** Returns the pids of the living nodes, whose processor time is measured. */
    List<Long> nodePids() throws IOException;

    /** Returns all living processes, a supervisor before its nodes. */
    List<ProcessHandle> processes() throws IOException;

    /** Returns the directory of each node's data, with its write-ahead log. */
    List<Path> dataDirectories() throws IOException;

    /** Returns the flushes and compactions that the nodes have logged. */
    List<Event> jobs() throws IOException;

    Client connect() throws IOException;
}
