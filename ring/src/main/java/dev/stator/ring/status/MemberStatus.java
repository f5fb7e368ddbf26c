package dev.stator.ring.status;

import org.jspecify.annotations.Nullable;

/** A member of the ring as one node sees it, in {@code /status} and in {@code /v1/ring}. */
public final class MemberStatus {
    public String name = "";
    public String storeId = "";
    public String zone = "";
    public int weight;
    public String address = "";
    public String state = "";
    public boolean reachable = true;
    public String liveness = "";
    public boolean slow;
    public String disk = "";
    public double targetShare;
    public double actualShare;

    // What gossip has heard of the member. Only /status has these.
    public @Nullable Long life;
    public @Nullable Long heardEpoch;
    public @Nullable String since;
}
