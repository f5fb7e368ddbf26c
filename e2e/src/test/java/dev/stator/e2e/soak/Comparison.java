package dev.stator.e2e.soak;

import dev.stator.client.ClientConfig;
import dev.stator.client.ListedKey;
import dev.stator.client.ReadResult;
import dev.stator.client.StatorClient;
import dev.stator.e2e.large.LocalStore;
import dev.stator.e2e.large.Progress;
import java.io.IOException;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** Compares all keys of a store with what the clients know. It runs after they have stopped. */
final class Comparison {
    private static final int PROGRESS_KEYS = 250_000;
    private static final int SESSIONS_SAMPLED = 1_000;

    private final KeySpace keys;
    private final Findings findings;

    Comparison(KeySpace keys, Findings findings) {
        this.keys = keys;
        this.findings = findings;
    }

    /**
     * Lists the store with its values, and then checks the keys that the list lacks.
     *
     * @param state says from which time the store's state is
     * @return a sentence for the report
     */
    String run(LocalStore store, Reading state) throws IOException {
        long begun = System.currentTimeMillis();
        Map<Family, BitSet> listed = new EnumMap<>(Family.class);
        long count = 0;
        long bytes = 0;
        try (StatorClient client = open(store)) {
            Iterator<ListedKey> list = client.blocking().keys(Optional.empty(), true);
            while (list.hasNext()) {
                ListedKey key = list.next();
                check(key, state.repeated(begun, System.currentTimeMillis()), listed);
                bytes += key.size();
                if (++count % PROGRESS_KEYS == 0) {
                    Progress.say("%,d keys of %s are compared", count, state.source());
                }
            }
        }
        Reading whole = state.repeated(begun, System.currentTimeMillis());
        long absent = 0;
        for (Family family : Family.values()) {
            BitSet present = listed.getOrDefault(family, new BitSet());
            for (int number = present.nextClearBit(0);
                    number < keys.count(family);
                    number = present.nextClearBit(number + 1)) {
                keys.lookUp(family, number).check(List.of(), whole, findings);
                absent++;
            }
        }
        return String.format(
                Locale.ROOT,
                "compared %s: %,d keys with %.2f GB, and %,d keys without a value",
                state.source(),
                count,
                bytes / 1e9,
                absent);
    }

    private void check(ListedKey key, Reading reading, Map<Family, BitSet> listed) {
        for (Family family : Family.values()) {
            OptionalInt number = family.numberOf(key.key());
            if (number.isPresent()) {
                listed.computeIfAbsent(family, _ -> new BitSet()).set(number.getAsInt());
                List<Version> versions = key.versions().stream()
                        .map(version -> new Version(version.value(), version.expires()))
                        .toList();
                keys.lookUp(family, number.getAsInt()).check(versions, reading, findings);
                return;
            }
        }
        findings.add(Finding.WRONG_VALUE, reading.source(), "no client has written the key " + key.key());
    }

    /**
     * Returns the share of the first third of the sessions of which the store keeps nothing. Their values have all been
     * deleted or have expired.
     */
    double purgedShare(LocalStore store) throws IOException, InterruptedException {
        int sessions = keys.count(Family.SESSION) / 3;
        int written = 0;
        int purged = 0;
        try (StatorClient client = open(store)) {
            for (int number = 0; number < sessions; number += 1 + sessions / SESSIONS_SAMPLED) {
                if (keys.lookUp(Family.SESSION, number) instanceof KnownKey key
                        && key.histories().get(0).hasHadValue()) {
                    written++;
                    purged += client.blocking().get(key.key()) instanceof ReadResult.NotFound none && !none.deleted()
                            ? 1
                            : 0;
                }
            }
        }
        return (double) purged / Math.max(1, written);
    }

    private static StatorClient open(LocalStore store) throws IOException {
        return StatorClient.open(store.clientConfig(store.nodes()).withTimeout(ClientConfig.TIMEOUT_MAX));
    }
}
