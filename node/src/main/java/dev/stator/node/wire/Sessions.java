package dev.stator.node.wire;

import dev.stator.ring.DiskId;
import io.netty.channel.Channel;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The inbound connections, one per shard of each other node: a new one replaces the old one. Any thread. */
final class Sessions {
    private record Caller(DiskId diskId, int shard) {}

    private final Map<Caller, Channel> open = new ConcurrentHashMap<>();

    /** Registers a connection and closes the previous one of the same shard. */
    void opened(DiskId diskId, int shard, Channel channel) {
        Channel before = open.put(new Caller(diskId, shard), channel);
        if (before != null && before != channel) {
            before.close();
        }
    }

    void closeAll() {
        open.values().forEach(Channel::close);
    }

    void closed(DiskId diskId, int shard, Channel channel) {
        open.remove(new Caller(diskId, shard), channel);
    }
}
