package dev.stator.ring.link;

import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What a node, or a whole store, still has to send to a linked store. A node's {@code /status} has one for each link,
 * under {@code links}.
 *
 * @param message the reason of the state; may be empty
 * @param sweep the highest sweep number that the linked store has told
 * @param isRestored whether the linked store was seen with an older sweep number, as after a restore from a backup
 * @param reliesOn the nodes whose writes this report leaves to their own reports
 * @param reliesOnAllBut in a brief report, the members on which it does not rely; it relies on all others
 */
@ForReleasesWithout(Addition.LINK_QUORUMS)
public record LinkReport(
        String name,
        String clusterId,
        State state,
        long lagSeconds,
        String message,
        long sweep,
        boolean isRestored,
        List<String> reliesOn,
        Optional<Set<String>> reliesOnAllBut) {

    private static final String ALL_BUT = "reliesOnAllBut";

    public LinkReport(
            String name,
            String clusterId,
            State state,
            long lagSeconds,
            String message,
            long sweep,
            boolean isRestored,
            List<String> reliesOn) {
        this(name, clusterId, state, lagSeconds, message, sweep, isRestored, reliesOn, Optional.empty());
    }

    /** The states of a link, from the best to the worst, under the names that users see. */
    public enum State {
        InStep,
        CatchingUp,
        Paused,
        Unreachable,
        Refused
    }

    /**
     * Reads a node's report. Unknown fields are ignored, and an unknown state counts as catching up. If a field is
     * missing that every release writes, the link is not in step, and its message names the field. The other fields
     * still count, since a higher sweep number only refuses more (PROTOCOL rule 29).
     *
     * @param object a JSON object as a map
     */
    public static LinkReport fromMap(@Nullable Object object) {
        Fields fields = new Fields(object);
        LinkReport report = new LinkReport(
                fields.text("name"),
                fields.text("clusterId"),
                stateNamed(fields.text("state")),
                fields.number("lagSeconds"),
                fields.optionalText("message"),
                fields.number("sweep"),
                fields.flag("restored"),
                fields.has("reliesOn") // older releases omit it
                        ? fields.list("reliesOn").stream().map(String::valueOf).toList()
                        : List.of(),
                fields.has(ALL_BUT)
                        ? Optional.of(fields.list(ALL_BUT).stream()
                                .map(String::valueOf)
                                .collect(Collectors.toSet()))
                        : Optional.empty());
        return fields.problem().map(report::incomplete).orElse(report);
    }

    /** Returns the fields of the JSON object, in their order. */
    public Map<String, Object> toMap() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", name);
        fields.put("clusterId", clusterId);
        fields.put("state", state.name());
        fields.put("lagSeconds", lagSeconds);
        fields.put("message", message);
        fields.put("sweep", sweep);
        fields.put("restored", isRestored);
        fields.put("reliesOn", reliesOn);
        return fields;
    }

    /** Does the same, but names the few members on which the report does not rely. */
    public Map<String, Object> toBriefMap(List<String> members) {
        Set<String> others = new TreeSet<>(members);
        reliesOn.forEach(others::remove);
        Map<String, Object> fields = toMap();
        fields.remove("reliesOn");
        fields.put(ALL_BUT, List.copyOf(others));
        return fields;
    }

    /**
     * Sums up a link of a store: the worst state and the longest lag of its nodes. It is not in step while a node
     * is silent that another one relies on.
     *
     * @param nodes the links of each node that answers, by its name
     * @param members the names of the ring's members, which only brief reports need
     */
    public static LinkReport ofStore(
            String name, String clusterId, Map<String, List<LinkReport>> nodes, Set<String> members) {
        List<String> silent = members.stream()
                .filter(node -> !nodes.containsKey(node))
                .sorted()
                .toList();
        LinkReport unread = without(name, clusterId, State.CatchingUp, "not all nodes have read the link yet");
        return nodes.values().stream()
                .map(links -> links.stream()
                        .filter(link -> link.clusterId.equals(clusterId))
                        .findFirst()
                        .orElse(unread)
                        .given(nodes.keySet(), silent))
                .reduce(LinkReport::and)
                .orElse(without(name, clusterId, State.Unreachable, "no node of this store reports"));
    }

    private static State stateNamed(String name) {
        return Arrays.stream(State.values())
                .filter(known -> known.name().equals(name))
                .findFirst()
                .orElse(State.CatchingUp);
    }

    private LinkReport incomplete(String problem) {
        State known = state == State.InStep ? State.CatchingUp : state;
        String why = (message.isEmpty() ? "" : message + "; ") + "a node's report is incomplete: " + problem;
        return new LinkReport(name, clusterId, known, lagSeconds, why, sweep, isRestored, reliesOn, reliesOnAllBut);
    }

    /** Stands in for a missing report. */
    private static LinkReport without(String name, String clusterId, State state, String message) {
        return new LinkReport(name, clusterId, state, 0, message, 0, false, List.of());
    }

    private LinkReport given(Set<String> reporting, List<String> silent) {
        return reliesOnAllBut
                .map(others -> silent.stream().filter(node -> !others.contains(node)))
                .orElseGet(() -> reliesOn.stream().filter(node -> !reporting.contains(node)))
                .findFirst()
                .map(node -> and(without(
                        name, clusterId, State.CatchingUp, node + " does not report, and may hold unsent writes")))
                .orElse(this);
    }

    private LinkReport and(LinkReport other) {
        LinkReport worse =
                other.state.compareTo(state) > 0 || other.state == state && other.message.length() > message.length()
                        ? other
                        : this;
        return new LinkReport(
                name,
                clusterId,
                worse.state,
                Math.max(lagSeconds, other.lagSeconds),
                worse.message,
                Math.max(sweep, other.sweep),
                isRestored || other.isRestored,
                List.of());
    }
}
