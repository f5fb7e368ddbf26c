package dev.stator.node.rocks.threads;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A shard's loop, which runs the completions of its reads and writes, unless it has ended. */
public record ShardLoop(Executor executor) {
    private static final Logger log = LoggerFactory.getLogger(ShardLoop.class);

    /** @return whether the task will run */
    public boolean run(Runnable task) {
        try {
            executor.execute(task);
            return true;
        } catch (RejectedExecutionException e) {
            log.debug("a loop ended before its storage did");
            return false;
        }
    }
}
