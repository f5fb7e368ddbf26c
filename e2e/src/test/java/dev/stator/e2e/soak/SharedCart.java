package dev.stator.e2e.soak;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.stator.client.WriteOptions;
import dev.stator.ring.Key;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;

/** An object that several clients patch. Item 7 is the field {@code "item-7":7}, which only one patch ever sets. */
final class SharedCart extends SharedKey {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** A client that reads more items removes some. Concurrent clients may choose the same ones. */
    private static final int ITEMS_WANTED = 12;

    private static final int REMOVALS_MAX = 2;

    SharedCart(Key key) {
        super(key);
    }

    /** Gets and checks the cart, and sends one patch that adds an item and removes some of those that it has read. */
    void shop(StoreClient client, SplittableRandom random, long recoveredMillis) throws InterruptedException {
        Optional<StoreClient.Answered<StoreClient.Got>> got = client.get(key());
        if (got.isEmpty()) {
            return;
        }
        Reading reading = client.reading(SOURCE, got.get(), recoveredMillis);
        List<Long> left = new ArrayList<>(checkedItems(got.get().result().versions(), reading, client.findings()));
        Set<Long> removed = new TreeSet<>();
        while (left.size() > ITEMS_WANTED && removed.size() < REMOVALS_MAX) {
            removed.add(left.remove(random.nextInt(left.size())));
        }
        long item = begin(client.region(), removed, System.currentTimeMillis());
        ObjectNode patch = JSON.createObjectNode().put(fieldName(item), item);
        removed.forEach(number -> patch.putNull(fieldName(number)));
        end(Write.of(
                item,
                WriteOptions.PLAIN,
                Set.of(),
                client.write("patch", key(), store -> store.patch(key(), patch.toString())),
                recoveredMillis));
    }

    synchronized long begin(Region region, Set<Long> removed, long nowMillis) {
        return history.begin(region, removed, nowMillis);
    }

    @Override
    public void check(List<Version> versions, Reading reading, Findings findings) {
        checkedItems(versions, reading, findings);
    }

    /** Patches alone leave one object, so a second version was never written. */
    private synchronized Set<Long> checkedItems(List<Version> versions, Reading reading, Findings findings) {
        Set<Long> items = new TreeSet<>();
        for (Version version : versions) {
            if (!addItems(version, items) || versions.size() > 1) {
                reportUnwritten(version, reading, findings);
            }
        }
        report(history.judgeCart(items, reading), items, reading, findings);
        return items;
    }

    /** Returns false for an object that no patches give. */
    private static boolean addItems(Version version, Set<Long> items) {
        JsonNode object;
        try {
            object = JSON.readTree(version.bytes());
        } catch (IOException e) {
            return false;
        }
        int known = 0;
        for (Map.Entry<String, JsonNode> field : object.properties()) {
            JsonNode value = field.getValue();
            if (value.isIntegralNumber() && field.getKey().equals(fieldName(value.asLong()))) {
                items.add(value.asLong());
                known++;
            }
        }
        return object.isObject() && known == object.size();
    }

    private static String fieldName(long item) {
        return "item-" + item;
    }
}
