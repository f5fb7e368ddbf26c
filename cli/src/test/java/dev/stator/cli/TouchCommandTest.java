package dev.stator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.cli.command.key.GetCommand;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the output and the exit codes of touch, and patch with --renew. The JSON here has ' in place of ". */
class TouchCommandTest {
    private static final String RENEWED = "{'status':204,'context':'c','expires':'2030-01-31T14:00:00Z'}";

    @AutoClose
    private FakeStore store;

    @BeforeEach
    void open(@TempDir Path directory) throws Exception {
        store = new FakeStore(directory);
    }

    @ParameterizedTest
    @CsvSource(quoteCharacter = '`', textBlock = """
            --ttl,     1h,                        'ttl':'3600000ms'
            --expires, 2030-01-31T15:00:00+01:00, 'expires':'2030-01-31T14:00:00Z'
            """)
    void touchSendsItsExpiryInABatchAndPrintsNothing(String option, String value, String field) {
        answers(RENEWED);

        Called.with(store.called("touch", "a", option, value)).prints("");

        assertThat(sent()).isEqualTo("{'operations':[{'op':'touch','keyBase64':'YQ=='," + field + "}]}");
    }

    @Test
    void keyWithoutAValueHasTheExitCodeOfAGet() {
        answers("{'status':404,'context':'c'}");

        Called.with(store.called("touch", "a", "--ttl", "1h"))
                .isError(GetCommand.NOT_FOUND)
                .says("'a'", "no value");
    }

    @Test
    void keyWithoutATtlCausesAWarning() {
        answers("{'status':204,'context':'c'}");

        Called.with(store.called("touch", "a", "--ttl", "1h")).warns("'a' does not expire");
    }

    @Test
    void failuresAreCountedOnceAllKeysAreTried() {
        store.answers(405, "application/problem+json", "{}");

        Called.with(store.called("touch", "a", "b", "--ttl", "1h"))
                .isError(Main.FAILED)
                .says("2 keys failed, the first: 'a'", "older release");

        assertThat(store.asked()).extracting(FakeStore.Asked::path).contains("/v1/keys/a", "/v1/keys/b");
    }

    @ParameterizedTest
    @CsvSource({
        "touch --ttl 1h, KEY",
        "touch a, give one of --ttl",
        "touch a --ttl 1h --expires 2030-01-31T14:00:00Z, give one of --ttl",
        "touch a --ttl 0s, --ttl must be from 1s",
        "touch a --expires tomorrow, --expires must be like",
        "patch a {} --renew, --renew needs --ttl"
    })
    void misuseSendsNothing(String words, String said) {
        Called.with(store.called(words.split(" "))).isError(Main.MISUSED).says(said);

        assertThat(store.asked()).isEmpty();
    }

    @Test
    void onlyAPatchWithRenewIsARenewal() {
        store.answers(400, "application/problem+json", "{\"detail\":\"unknown header 'stator-ttl-scope'\"}");

        Called.with(store.called("patch", "a", "{}", "--ttl", "1h", "--renew"))
                .isError(Main.FAILED)
                .says("not written", "cannot renew a TTL");
        assertThat(store.ttl()).isEqualTo("3600000ms");
        Called.with(store.called("patch", "a", "{}", "--ttl", "1h")).says("unknown header");
    }

    private void answers(String result) {
        store.answers(200, "application/json", ("{'results':[" + result + "]}").replace('\'', '"'));
    }

    private String sent() {
        return store.asked().stream()
                .map(asked -> asked.body().replace('"', '\''))
                .collect(Collectors.joining());
    }
}
