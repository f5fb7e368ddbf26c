package dev.stator.operator.plan;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a node, or a whole store, still has to send to a linked store.
 *
 * @param message the reason of the state; may be empty
 * @param sweep the highest sweep number that the linked store has told
 * @param isRestored whether the linked store was seen with an older sweep number, as after a restore from a backup
 * @param reliesOn the nodes whose writes this report leaves to their own reports
 */
public record LinkReport(
        String name,
        String clusterId,
        State state,
        long lagSeconds,
        String message,
        long sweep,
        boolean isRestored,
        List<String> reliesOn) {
    /** The states of a link, from the best to the worst, under the names that users see. */
    public enum State {
        InStep,
        CatchingUp,
        Paused,
        Unreachable,
        Refused
    }

    /**
     * Sums up a link of a store: the worst state and the longest lag of its nodes. It is not in step while a node
     * is silent that another one relies on.
     *
     * @param nodes the links of each node that answers, by its name
     */
    public static LinkReport ofStore(String name, String clusterId, Map<String, List<LinkReport>> nodes) {
        LinkReport unread = without(name, clusterId, State.CatchingUp, "not all nodes have read the link yet");
        return nodes.values().stream()
                .map(links -> links.stream()
                        .filter(link -> link.clusterId.equals(clusterId))
                        .findFirst()
                        .orElse(unread)
                        .given(nodes.keySet()))
                .reduce(LinkReport::and)
                .orElse(without(name, clusterId, State.Unreachable, "no node of this store reports"));
    }

    /** Stands in for a missing report. */
    private static LinkReport without(String name, String clusterId, State state, String message) {
        return new LinkReport(name, clusterId, state, 0, message, 0, false, List.of());
    }

    private LinkReport given(Set<String> reporting) {
        return reliesOn.stream()
                .filter(node -> !reporting.contains(node))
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
