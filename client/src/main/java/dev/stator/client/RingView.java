package dev.stator.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The part of the ring that a client needs: the addresses of each partition's owners, in preference order. It may be
 * out of date, which is harmless, since any node serves any key.
 *
 * @param slow members that the answering node finds slow
 * @param owners per partition
 */
record RingView(long epoch, List<Address> members, Set<Address> slow, List<List<Address>> owners) {
    RingView {
        members = List.copyOf(members);
        slow = Set.copyOf(slow);
        owners = List.copyOf(owners);
        if (Integer.bitCount(owners.size()) != 1) {
            throw new IllegalArgumentException("not a power of two: " + owners.size() + " partitions");
        }
    }

    RingView withSlow(Set<Address> now) {
        return new RingView(epoch, members, now, owners);
    }

    List<Address> ownersOf(Key key) {
        return owners.get(key.partition(owners.size()));
    }

    /**
     * Reads the answer to {@code GET /v1/ring?owners=true}. Members that have left are skipped.
     *
     * @throws IllegalArgumentException if the text is no ring
     */
    static RingView parse(String json) {
        JsonNode ring;
        try {
            ring = Results.JSON.readTree(json);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("invalid ring: " + e.getOriginalMessage(), e);
        }
        Map<String, Address> byName = new HashMap<>();
        List<Address> members = new ArrayList<>();
        Set<Address> slow = new HashSet<>();
        for (JsonNode member : ring.path("members")) {
            Address address = Address.parse(member.path("address").asText());
            if (!member.path("state").asText().equals("LEFT")) { // another member may have its name by now
                byName.put(member.path("name").asText(), address);
                members.add(address);
                if (member.path("slow").asBoolean()) {
                    slow.add(address);
                }
            }
        }
        List<List<Address>> owners = new ArrayList<>();
        Map<List<Address>, List<Address>> shared = new HashMap<>(); // a large table repeats the same few lists
        for (JsonNode partition : ring.path("owners")) {
            List<Address> stores = new ArrayList<>();
            for (JsonNode store : partition) {
                Address address = byName.get(store.asText());
                if (address == null) {
                    throw new IllegalArgumentException("invalid ring: an owner is not a member: " + store);
                }
                stores.add(address);
            }
            owners.add(shared.computeIfAbsent(List.copyOf(stores), same -> same));
        }
        return new RingView(ring.path("epoch").asLong(), members, slow, owners);
    }
}
