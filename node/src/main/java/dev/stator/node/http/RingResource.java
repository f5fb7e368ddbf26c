package dev.stator.node.http;

import dev.stator.node.http.key.Preconditions;
import dev.stator.node.http.message.Answer;
import dev.stator.node.http.message.Headers;
import dev.stator.node.http.message.Json;
import dev.stator.node.http.message.Problem;
import dev.stator.node.http.message.Refused;
import dev.stator.node.view.ClusterView;
import dev.stator.node.view.Liveness;
import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import dev.stator.ring.Key;
import dev.stator.ring.Location;
import dev.stator.ring.Member;
import dev.stator.ring.PreferenceList;
import dev.stator.ring.RingState;
import dev.stator.ring.plan.Shares;
import dev.stator.ring.status.MemberStatus;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** {@code /v1/ring}, {@code /v1/ring/locate/{key}} and {@code /v1/store} (docs/reference/API.md). Any thread. */
public final class RingResource {
    private static final int FALLBACKS_SHOWN = 5;
    private static final String SLOW = "stator-slow";

    private final Supplier<Optional<ClusterView>> view;
    private final StoreDescription store;

    public RingResource(Supplier<Optional<ClusterView>> view, StoreDescription store) {
        this.view = view;
        this.store = store;
    }

    Answer store() {
        return new Answer(200).header("content-type", Headers.JSON).body(Json.bytes(store.asMap()));
    }

    /**
     * The ETag is weak: it covers the ring, and not what this node sees of the members, which changes all the time in a
     * large store. So caches must not store the answer, and a 304 names the slow members, which clients route by.
     */
    Answer ring(boolean withOwners, HttpHeaders headers) throws Refused {
        ClusterView now = currentView();
        String tag = now.ring().hash().toString();
        Answer answer = new Answer(304);
        String slow = slowAddresses(now);
        if (Preconditions.isNotModified(headers, tag) && answer.hasRoomFor(SLOW, slow + tag)) {
            answer.header(SLOW, slow);
        } else {
            answer = new Answer(200).header("content-type", Headers.JSON).body(Json.bytes(ring(now, withOwners)));
        }
        return answer.header(HttpHeaderNames.ETAG, "W/\"" + tag + "\"")
                .header(HttpHeaderNames.CACHE_CONTROL, "no-cache, no-store");
    }

    private static String slowAddresses(ClusterView view) {
        boolean slowMarksCount = view.slowMarksCount(view.ring().members().keySet());
        return view.ring().members().values().stream()
                .filter(member -> slowMarksCount && view.isSlow(member.id()))
                .map(member -> address(member.endpoint()))
                .collect(Collectors.joining(","));
    }

    private Map<String, Object> ring(ClusterView now, boolean withOwners) {
        RingState ring = now.ring();
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("epoch", ring.epoch().number());
        body.put("hash", ring.hash().toString());
        body.put("clusterId", ring.clusterId());
        body.put("n", store.settings().factor());
        body.put("r", store.settings().readQuorum());
        body.put("w", store.settings().writeQuorum());
        body.put("partitions", ring.partitions());
        body.put("members", members(now));
        if (withOwners) {
            body.put("owners", owners(ring));
        }
        return body;
    }

    /** The ring's members with their shares, also for the admin port. */
    public static List<MemberStatus> members(ClusterView view) {
        RingState ring = view.ring();
        Map<DiskId, Double> target = Shares.target(ring);
        Map<DiskId, Double> actual = Shares.actual(ring);
        List<MemberStatus> members = new ArrayList<>();
        boolean slowMarksCount = view.slowMarksCount(ring.members().keySet());
        for (Member member : ring.members().values()) {
            MemberStatus entry = new MemberStatus();
            entry.name = member.name();
            entry.storeId = member.id().toString();
            entry.zone = Location.of(member.zone()).zone();
            entry.weight = member.weight();
            entry.address = address(member.endpoint());
            entry.state = member.state().name();
            // The failure detector forgets a member that has left.
            boolean isWatched = view.isAdmitted(member.id()) || member.id().equals(view.self());
            entry.reachable = isWatched && view.isReachable(member.id());
            entry.liveness = (isWatched ? view.liveness(member.id()) : Liveness.DEAD).name();
            entry.slow = slowMarksCount && view.isSlow(member.id());
            entry.disk = view.disk(member.id()).name().toLowerCase(Locale.ROOT);
            entry.targetShare = target.getOrDefault(member.id(), 0.0);
            entry.actualShare = actual.getOrDefault(member.id(), 0.0);
            members.add(entry);
        }
        return members;
    }

    /** The names of the owners of each partition, the coordinator first. */
    private static List<List<String>> owners(RingState ring) {
        return ring.placements().stream()
                .map(placement -> placement.owners().stream()
                        .map(owner -> ring.member(owner).orElseThrow().name())
                        .toList())
                .toList();
    }

    Answer locate(Key key) throws Refused {
        return new Answer(200).header("content-type", Headers.JSON).body(Json.bytes(location(key)));
    }

    /** The key's partition and owners, also for the console. */
    public Map<String, Object> location(Key key) throws Refused {
        ClusterView now = currentView();
        RingState ring = now.ring();
        PreferenceList list = PreferenceList.of(ring, key);
        List<Map<String, Object>> owners = new ArrayList<>();
        list.owners().forEach(owner -> owners.add(located(now, owner)));
        List<Map<String, Object>> fallbacks = new ArrayList<>();
        for (DiskId fallback : list.fallbacks()) {
            if (fallbacks.size() == FALLBACKS_SHOWN) {
                break;
            }
            fallbacks.add(located(now, fallback));
        }
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("md5", HexFormat.of().formatHex(key.md5()));
        body.put("partition", ring.partitionOf(key));
        body.put("epoch", ring.epoch().number());
        body.put("owners", owners);
        body.put("fallbacks", fallbacks);
        return body;
    }

    private static Map<String, Object> located(ClusterView view, DiskId diskId) {
        Member member = view.ring().member(diskId).orElseThrow();
        Map<String, Object> entry = new LinkedHashMap<>();
        entry.put("name", member.name());
        entry.put("storeId", diskId.toString());
        entry.put("address", address(member.endpoint()));
        entry.put("up", view.isReachable(diskId));
        return entry;
    }

    private static String address(Endpoint endpoint) {
        return "https://" + endpoint.host() + ":" + endpoint.httpPort();
    }

    private ClusterView currentView() throws Refused {
        Optional<ClusterView> now = view.get();
        if (now.isEmpty()) {
            throw new Refused(
                    Problem.of(503, "not-ready", "the node has no ring yet").retryAfterSeconds(1));
        }
        return now.get();
    }
}
