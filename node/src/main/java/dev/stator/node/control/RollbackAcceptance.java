package dev.stator.node.control;

import dev.stator.node.rocks.directory.DataDirectory;
import dev.stator.node.rollback.RollbackControl;
import dev.stator.ring.DiskId;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Records in the data directory that an administrator accepts the lost writes of a quarantined node, for the next
 * start.
 *
 * @param disk runs one task at a time, which may block
 * @param end ends the process, which its supervisor restarts
 */
public record RollbackAcceptance(
        DataDirectory directory, BooleanSupplier isQuarantined, Executor disk, Consumer<Throwable> end)
        implements RollbackControl {
    @Override
    public void accept(DiskId diskId, Consumer<Acceptance> then) {
        disk.execute(() -> then.accept(save(diskId)));
    }

    private Acceptance save(DiskId diskId) {
        if (!diskId.equals(directory.diskId())) {
            return new Acceptance.Refused("this node has disk ID " + directory.diskId());
        }
        if (!isQuarantined.getAsBoolean()) { // otherwise the acceptance would apply to a later quarantine
            return new Acceptance.Refused("this node is not quarantined");
        }
        try {
            directory.acceptLoss();
        } catch (IOException e) {
            return new Acceptance.Refused("the node cannot record the acceptance on its disk: " + e.getMessage());
        }
        return new Acceptance.Accepted(() -> end.accept(new IllegalStateException(
                "an administrator has accepted that this node has lost writes: the process restarts")));
    }
}
