package dev.stator.operator.plan.absence;

import dev.stator.operator.plan.model.Reason;

/** Why a member does not count as an owner of its partitions. A member has the first that applies. */
public enum Impairment {
    QUARANTINED(Reason.StoreInDoubt, "is quarantined"),
    NOT_READY(Reason.PodNotReady, "is not ready"),
    CUT_OFF(Reason.NodesCutOff, "is cut off from its peers"),
    SILENT(Reason.NodesSilent, "does not answer the operator"),
    REFILLING(Reason.ReplacingDisk, "has lost its disk, whose replicas are being copied again");

    private final Reason reason;
    private final String predicate;

    Impairment(Reason reason, String predicate) {
        this.reason = reason;
        this.predicate = predicate;
    }

    /** Returns the reason of conditions. */
    public Reason reason() {
        return reason;
    }

    String describe(String node) {
        return node + " " + predicate;
    }
}
