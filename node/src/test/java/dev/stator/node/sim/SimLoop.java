package dev.stator.node.sim;

import static dev.stator.node.sim.Scheduler.MICROS;

import dev.stator.node.kernel.Loop;
import dev.stator.node.port.Timers;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The loop of one shard in one generation of its node. It runs one task after another, and none while the node is
 * paused.
 */
final class SimLoop implements Loop, Timers {
    private final SimNode node;
    private final Scheduler scheduler;
    private final Chance chance;
    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private boolean isTurnDue;
    private boolean isRunning;
    private boolean hasEnded;

    SimLoop(SimNode node, Scheduler scheduler, Chance chance) {
        this.node = node;
        this.scheduler = scheduler;
        this.chance = chance;
    }

    @Override
    public void execute(Runnable task) {
        if (!hasEnded) {
            tasks.add(task);
            wake();
        }
    }

    @Override
    public boolean isCurrent() {
        return isRunning;
    }

    @Override
    public Timer after(long millis, Runnable task) {
        boolean[] isForgotten = {false}; // a due task may still wait for its turn
        Scheduler.Event event = scheduler.after(
                node.clock().trueNanos(millis),
                () -> execute(() -> {
                    if (!isForgotten[0]) {
                        task.run();
                    }
                }));
        return () -> {
            isForgotten[0] = true;
            event.cancel();
        };
    }

    /** Schedules the next turn, if a task waits and the node is not paused. */
    void wake() {
        if (!isTurnDue && !tasks.isEmpty() && !node.isPaused()) {
            isTurnDue = true;
            scheduler.after(chance.between(500, 20 * MICROS), this::turn);
        }
    }

    /** The process has ended: no task runs any more. */
    void end() {
        hasEnded = true;
        tasks.clear();
    }

    private void turn() {
        isTurnDue = false;
        Runnable task = node.isPaused() ? null : tasks.poll();
        if (task == null) {
            return;
        }
        isRunning = true;
        try {
            task.run();
        } catch (RuntimeException | Error e) { // a bug: the node stops its loop and exits
            node.fail(e);
        } finally {
            isRunning = false;
        }
        wake();
    }
}
