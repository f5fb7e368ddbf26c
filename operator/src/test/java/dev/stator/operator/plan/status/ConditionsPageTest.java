package dev.stator.operator.plan.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.plan.model.ConditionType;
import dev.stator.operator.plan.model.EventReason;
import dev.stator.operator.plan.model.Reason;
import dev.stator.testkit.GeneratedFile;
import dev.stator.testkit.ManualPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates the reference of conditions, reasons and events from the comments of their enums. */
class ConditionsPageTest {
    private static final Path PAGE = Path.of("../docs/reference/CONDITIONS.md");
    private static final String COMMAND = GeneratedFile.command("operator", "ConditionsPageTest");
    private static final Pattern GROUP_OR_CONSTANT =
            Pattern.compile("(?m)^ {4}(?:// (.+)|/\\*\\*((?s:(?!\\*/).)*)\\*/\\s*(\\w+)[,;]?$)");
    private static final Pattern CITATION = Pattern.compile("See docs/([\\w/-]+\\.md)(?:, \"([^\"]+)\")?");
    private static final String TEMPLATE = """
            # Conditions, reasons and events

            `kubectl describe kvs cart` shows the conditions and the events of a store. Each has a reason, and a
            message that names the node, object or setting concerned.

            <!-- Generated from dev.stator.operator.plan.model by: %s -->

            ## Conditions
            %s
            ## Reasons
            While a change waits, `status.operation.phase` has one of these reasons too. In the names of some reasons,
            such as StoreInDoubt and TooFewStores, "store" means the disk of one node.

            Read the reason even if a condition has its usual value. OwnersShareHost and OldDefinition come with
            Degraded=False, OtherStorageClass with Progressing=False, and CertificateExpiresSoon and OpenToTheInternet
            with TLSServing=True.
            %s
            ## Events
            Most changes of a condition cause an event with the condition's reason. The following reasons belong to
            events alone.
            %s""";

    @Test
    void pageIsCurrent() throws IOException {
        String page = TEMPLATE.formatted(
                COMMAND, header("Condition") + rows(ConditionType.class), rows(Reason.class), rows(EventReason.class));

        GeneratedFile.assertCurrent(PAGE, page, COMMAND);
    }

    private static String rows(Class<? extends Enum<?>> type) throws IOException {
        String source = Files.readString(Path.of("src/main/java", type.getName().replace('.', '/') + ".java"));
        StringBuilder rows = new StringBuilder();
        List<String> described = new ArrayList<>();
        for (MatchResult found : GROUP_OR_CONSTANT.matcher(source).results().toList()) {
            if (found.group(1) != null) {
                rows.append("\n### " + found.group(1) + "\n" + header("Reason"));
            } else {
                described.add(found.group(3));
                rows.append("| " + found.group(3) + " | " + markdown(found.group(2)) + " |\n");
            }
        }
        assertThat(described)
                .as("the constants with a comment")
                .isEqualTo(Stream.of(type.getEnumConstants()).map(Enum::name).toList());
        return rows.toString();
    }

    private static String header(String column) {
        return "| " + column + " | Meaning |\n|---|---|\n";
    }

    private static String markdown(String comment) {
        String text = comment.replaceAll("\\s*\n\\s*\\*?\\s*", " ").strip().replaceAll("\\{@code ([^}]+)}", "`$1`");
        return CITATION.matcher(text).replaceAll(cited -> {
            String page = cited.group(1);
            String heading = cited.group(2);
            return heading == null
                    ? "See [%s](../%s)".formatted(ManualPage.of(page).headings().get(0), page)
                    : "See [%s](../%s#%s)".formatted(heading, page, ManualPage.anchor(heading));
        });
    }
}
