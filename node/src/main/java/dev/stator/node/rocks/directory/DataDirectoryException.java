package dev.stator.node.rocks.directory;

import java.io.IOException;

/**
 * A data directory that the node must not use, because it is foreign, in use or damaged. The node has not changed it.
 */
public final class DataDirectoryException extends IOException {
    public DataDirectoryException(String problem) {
        super(problem);
    }

    public DataDirectoryException(String problem, Throwable cause) {
        super(problem, cause);
    }
}
