package dev.stator.e2e.k8s;

import dev.stator.testkit.Eventually;
import java.util.List;
import java.util.Map;

/** The commands of one section of the runbook, docs/OPERATIONS.md. Those of an alert begin with its check. */
record Runbook(List<String> scripts) {
    /** The node that the commands name. */
    static final String NODE = "cart-std-1";

    /** @param link the page and the anchor, as an alert has them, or the anchor alone */
    static Runbook at(String link) {
        return new Runbook(
                Manual.RUNBOOK.section(link.substring(link.indexOf('#') + 1)).blocks("bash"));
    }

    /** Repeats the script until its check allows the replacement, since the budget follows a change within seconds. */
    static void replaceDisk(Kubectl kubectl, String node) {
        Eventually.byKubectl("the replacement of the disk of " + node)
                .untilAsserted(() -> at("replace-a-disk").run(kubectl, 0, Map.of(NODE, node)));
    }

    /** @param values what a reader puts in for the words of the script */
    String run(Kubectl kubectl, int script, Map<String, String> values) {
        String commands = scripts.get(script);
        for (Map.Entry<String, String> value : values.entrySet()) {
            commands = commands.replace(value.getKey(), value.getValue());
        }
        return kubectl.script(commands);
    }
}
