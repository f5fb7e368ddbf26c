package dev.stator.cli.command.key;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.stator.cli.command.StoreOption;
import dev.stator.cli.command.Subcommand;
import dev.stator.cli.command.Table;
import dev.stator.cli.data.KeyPages;
import dev.stator.cli.local.Failure;
import dev.stator.client.StatorClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Stack;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterConsumer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** {@code stator ring}. */
@Command(
        name = "ring",
        description = "Shows the ring: its members, and the owners of each partition, the coordinator first.")
public final class RingCommand extends Subcommand {
    private static final ObjectMapper JSON = new ObjectMapper();

    @Option(
            names = "--locate",
            paramLabel = "KEY",
            parameterConsumer = AnyWord.class,
            description = "Show the partition, owners and fallbacks of this key.")
    private @Nullable String key;

    @Option(names = "--json", description = "Print the node's answer as JSON.")
    private boolean isJson;

    @Mixin
    private StoreOption store = new StoreOption();

    @Override
    public Integer call() throws Exception {
        if (key != null) {
            KeyArgument.asTyped(key, terminal()); // refuses text that is no key
        }
        String path = key == null ? "/v1/ring?owners=true" : "/v1/ring/locate/" + KeyPages.encoded(key);
        try (StatorClient client = store.client()) {
            StatorClient.Fetched fetched = client.blocking().fetch(path);
            if (fetched instanceof StatorClient.Nothing nothing) {
                throw new Failure(nothing.reason());
            }
            var answer = ((StatorClient.Page) fetched).answer();
            if (answer.status() != 200) {
                throw new Failure(answer.reason());
            }
            JsonNode page = JSON.readTree(answer.text());
            if (isJson) {
                terminal().out().println(answer.text());
            } else if (key != null) {
                printLocation(page);
            } else {
                printRing(page);
            }
            return 0;
        }
    }

    private void printLocation(JsonNode page) {
        terminal().out().println("md5        " + page.path("md5").asText());
        terminal().out().println("partition  " + page.path("partition").asInt());
        terminal().out().println("owners     " + stores(page.path("owners")));
        terminal().out().println("fallbacks  " + stores(page.path("fallbacks")));
    }

    private static String stores(JsonNode list) {
        List<String> names = new ArrayList<>();
        for (JsonNode store : list) {
            names.add(store.path("name").asText() + (store.path("up").asBoolean() ? "" : " (down)"));
        }
        return names.isEmpty() ? "-" : String.join(", ", names);
    }

    private void printRing(JsonNode ring) {
        terminal()
                .out()
                .printf(
                        "epoch %d, N/R/W %d/%d/%d, %d partitions%n%n",
                        ring.path("epoch").asLong(),
                        ring.path("n").asInt(),
                        ring.path("r").asInt(),
                        ring.path("w").asInt(),
                        ring.path("partitions").asInt());
        Table members = new Table("NODE", "ZONE", "WEIGHT", "SHARE", "TARGET", "STATE", "ADDRESS", "STORE");
        for (JsonNode member : ring.path("members")) {
            members.row(
                    member.path("name").asText(),
                    member.path("zone").asText(),
                    member.path("weight").asText(),
                    Table.percent(member.path("actualShare").asDouble()),
                    Table.percent(member.path("targetShare").asDouble()),
                    member.path("state").asText(),
                    member.path("address").asText(),
                    member.path("storeId").asText());
        }
        members.print(terminal().out());
        terminal().out().println();
        Table owners = new Table("PARTITION", "OWNERS");
        int partition = 0;
        for (JsonNode entry : ring.path("owners")) {
            List<String> names = new ArrayList<>();
            entry.forEach(owner -> names.add(owner.asText()));
            owners.row(Integer.toString(partition++), String.join(" ", names));
        }
        owners.print(terminal().out());
    }

    /** Takes the next word as the value of an option, even where it begins with a dash: picocli refuses such a key. */
    static final class AnyWord implements IParameterConsumer {
        @Override
        public void consumeParameters(Stack<String> words, ArgSpec option, CommandSpec command) {
            if (words.isEmpty()) {
                throw new ParameterException(command.commandLine(), "--locate needs a " + option.paramLabel());
            }
            option.setValue(words.pop());
        }
    }
}
