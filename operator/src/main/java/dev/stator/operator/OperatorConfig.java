package dev.stator.operator;

import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The configuration of the operator: environment variables, read once. Unknown {@code STATOR_} variables and bad values
 * stop the start, and the message lists all of them.
 *
 * <table>
 * <caption>The variables</caption>
 * <tr><th>variable</th><th>meaning</th><th>default</th></tr>
 * <tr><td>STATOR_NODE_IMAGE</td><td>container image of the nodes of stores that name no image</td><td>-</td></tr>
 * <tr><td>STATOR_CLI_IMAGE</td><td>container image of the pods that back up and restore stores</td>
 *     <td>stator-cli, with the registry and the tag of the nodes' image</td></tr>
 * <tr><td>STATOR_WATCH_NAMESPACES</td><td>namespaces whose stores the operator manages, separated by commas</td>
 *     <td>all</td></tr>
 * <tr><td>STATOR_OPERATOR_NAMESPACE</td><td>the operator's own namespace, which has its Lease (from the downward API)
 *     </td><td>-</td></tr>
 * <tr><td>STATOR_OPERATOR_NAME</td><td>the name of the operator's pod (from the downward API); without it the operator
 *     is the only one, and takes no Lease</td><td>none</td></tr>
 * <tr><td>STATOR_MAX_STORES_UPGRADED_AT_ONCE</td><td>the number of stores that get the pods of a new operator version
 *     at the same time</td><td>1</td></tr>
 * <tr><td>STATOR_PORT</td><td>port of /healthz, /readyz and /metrics over plain HTTP; 0 takes any free port</td>
 *     <td>8080</td></tr>
 * </table>
 */
@ForReleasesWithout(Addition.BACKUP_IMAGE)
public record OperatorConfig(
        String nodeImage,
        String cliImage,
        Set<String> namespaces,
        String ownNamespace,
        Optional<String> ownName,
        int maxStoresUpgradedAtOnce,
        int port) {
    private static final String PREFIX = "STATOR_";
    private static final Set<String> KNOWN = Set.of(
            "STATOR_NODE_IMAGE",
            "STATOR_CLI_IMAGE",
            "STATOR_WATCH_NAMESPACES",
            "STATOR_OPERATOR_NAMESPACE",
            "STATOR_OPERATOR_NAME",
            "STATOR_MAX_STORES_UPGRADED_AT_ONCE",
            "STATOR_PORT");

    /** Names all problems of the environment, one per line. */
    public static final class InvalidException extends Exception {
        InvalidException(List<String> problems) {
            super("environment:\n  " + String.join("\n  ", problems));
        }
    }

    public static OperatorConfig ofEnvironment(Map<String, String> environment) throws InvalidException {
        List<String> problems = new ArrayList<>();
        String image = environment.getOrDefault("STATOR_NODE_IMAGE", "").strip();
        if (image.isEmpty()) {
            problems.add("STATOR_NODE_IMAGE is missing");
        }
        String cliImage = environment.getOrDefault("STATOR_CLI_IMAGE", "").strip();
        String name = environment.getOrDefault("STATOR_OPERATOR_NAME", "").strip();
        String namespace =
                environment.getOrDefault("STATOR_OPERATOR_NAMESPACE", "").strip();
        if (namespace.isEmpty() && !name.isEmpty()) {
            problems.add("STATOR_OPERATOR_NAMESPACE is missing: it names the namespace of the leader Lease");
        }
        Set<String> namespaces = new TreeSet<>();
        for (String watched :
                environment.getOrDefault("STATOR_WATCH_NAMESPACES", "").split(",", -1)) {
            if (!watched.isBlank()) {
                namespaces.add(watched.strip());
            }
        }
        int storesMax = number("STATOR_MAX_STORES_UPGRADED_AT_ONCE", 1, 1, 10_000, environment, problems);
        int port = number("STATOR_PORT", 8080, 0, 65_535, environment, problems);
        environment.keySet().stream()
                .filter(variable -> variable.startsWith(PREFIX) && !KNOWN.contains(variable))
                .sorted()
                .forEach(variable -> problems.add("unknown variable " + variable));
        if (!problems.isEmpty()) {
            throw new InvalidException(problems);
        }
        return new OperatorConfig(
                image,
                cliImage.isEmpty() ? cliImageBeside(image) : cliImage,
                namespaces,
                namespace,
                name.isEmpty() ? Optional.empty() : Optional.of(name),
                storesMax,
                port);
    }

    /** A Deployment of an older release names only the nodes' image. Its digest would not fit another image. */
    private static String cliImageBeside(String nodeImage) {
        return nodeImage.replaceFirst("@.*", "").replaceFirst("[^/:]+(:[^/:]+)?$", "stator-cli$1");
    }

    private static int number(
            String variable, int unset, int min, int max, Map<String, String> environment, List<String> problems) {
        String text = environment.getOrDefault(variable, "").strip();
        if (text.isEmpty()) {
            return unset;
        }
        try {
            int number = Integer.parseInt(text);
            if (number >= min && number <= max) {
                return number;
            }
        } catch (NumberFormatException e) {
            // the problem is reported below
        }
        problems.add(variable + " must be " + min + ".." + max + ", not '" + text + "'");
        return unset;
    }
}
