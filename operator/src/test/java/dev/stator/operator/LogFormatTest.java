package dev.stator.operator;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.joran.spi.JoranException;
import ch.qos.logback.core.status.Status;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogFormatTest {
    private static final String OF_OPERATOR = "src/main/resources/dev/stator/operator/log.xml";

    @ParameterizedTest
    @ValueSource(strings = {OF_OPERATOR, "../node/src/main/resources/logback.xml"})
    void logIsJsonOnRequestAndTextOtherwise(String settings) throws IOException, JoranException {
        String json = line(settings, "json");

        assertThat(json.lines()).hasSize(1);
        assertThat(new ObjectMapper().readTree(json).path("formattedMessage").asText())
                .isEqualTo("a \"peer\" is down");
        assertThat(line(settings, "JSON")).startsWith("{");
        assertThat(line(settings, "plain")).matches("\\S+Z WARN  Peer a \"peer\" is down\\R");
    }

    @Test
    void causeOfAFailedRequestIsInTheOperatorsLastTwentyLines() throws JoranException {
        StackTraceElement[] frames = new StackTraceElement[90];
        Arrays.fill(frames, new StackTraceElement("io.fabric8.Client", "send", "Client.java", 1));
        Arrays.fill(frames, 40, 60, new StackTraceElement("dev.stator.Pass", "run", "Pass.java", 1));
        Exception cause = new IOException("pods is forbidden");
        cause.setStackTrace(Arrays.copyOf(frames, 80));
        Exception failure = new IllegalStateException("the pass has failed", cause);
        failure.setStackTrace(frames);

        String text = line(OF_OPERATOR, "plain", failure);

        assertThat(text.lines()).hasSizeLessThan(20);
        assertThat(text).contains("pods is forbidden", "dev.stator.Pass.run").doesNotContain("io.fabric8");
    }

    private static String line(String settings, String format) throws JoranException {
        return line(settings, format, null);
    }

    private static String line(String settings, String format, @Nullable Throwable error) throws JoranException {
        LoggerContext context = new LoggerContext();
        context.setMDCAdapter(new LogbackMDCAdapter());
        context.putProperty("LOG_FORMAT", format);
        JoranConfigurator configurator = new JoranConfigurator();
        configurator.setContext(context);
        configurator.doConfigure(settings);
        assertThat(context.getStatusManager().getCopyOfStatusList())
                .as("Logback would print these at each start")
                .allMatch(status -> status.getLevel() == Status.INFO);
        ILoggingEvent event = new LoggingEvent(
                "", context.getLogger("Peer"), Level.WARN, "a {} is down", error, new Object[] {"\"peer\""});
        OutputStreamAppender<ILoggingEvent> out = (OutputStreamAppender<ILoggingEvent>)
                context.getLogger(Logger.ROOT_LOGGER_NAME).getAppender("STDOUT");
        return new String(out.getEncoder().encode(event), StandardCharsets.UTF_8);
    }
}
