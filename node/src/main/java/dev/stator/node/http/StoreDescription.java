package dev.stator.node.http;

import dev.stator.node.kernel.StoreSettings;
import dev.stator.node.view.LinkSeen;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;

/** The answer to {@code GET /v1/store}: the name, settings and links of the store, and the version of this software. */
public record StoreDescription(
        String name,
        StoreSettings settings,
        int maxValueBytes,
        int maxSiblings,
        String version,
        Supplier<List<LinkSeen>> links) {

    Map<String, Object> asMap() {
        Map<String, Object> replication = new LinkedHashMap<>();
        replication.put("factor", settings.factor());
        replication.put("readQuorum", settings.readQuorum());
        replication.put("writeQuorum", settings.writeQuorum());
        replication.put("quorum", nameOf(settings.quorum()));
        Map<String, Object> limits = new LinkedHashMap<>();
        limits.put("maxValueBytes", maxValueBytes);
        limits.put("maxSiblings", maxSiblings);
        Map<String, Object> shown = new LinkedHashMap<>();
        shown.put("replication", replication);
        shown.put("partitions", settings.partitions());
        shown.put("conflictResolution", nameOf(settings.conflictResolution()));
        shown.put("durability", nameOf(settings.durability()));
        shown.put("limits", limits);
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("name", name);
        all.put("clusterId", settings.clusterId());
        all.put("settings", shown);
        all.put("version", version);
        all.put("links", links.get().stream().map(StoreDescription::asMap).toList());
        return all;
    }

    private static Map<String, Object> asMap(LinkSeen link) {
        Map<String, Object> shown = new LinkedHashMap<>();
        shown.put("name", link.store().name());
        shown.put("state", nameOf(link.state()));
        shown.put("lagSeconds", link.lagMillis() / 1000);
        shown.put("message", link.message());
        return shown;
    }

    /** The name of a constant in configurations and answers: LAST_WRITE_WINS is LastWriteWins. */
    public static String nameOf(Enum<?> constant) {
        StringBuilder text = new StringBuilder();
        for (String word : constant.name().split("_", -1)) {
            text.append(word.charAt(0)).append(word.substring(1).toLowerCase(Locale.ROOT));
        }
        return text.toString();
    }
}
