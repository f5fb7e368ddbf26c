package dev.stator.operator.admin;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import dev.stator.ring.status.StatusDocument;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Asks a node's admin port. An unreachable node gives no answer, which never means "no". */
@ForReleasesWithout(Addition.BRIEF_STATUS)
public final class NodeAdmin {
    private static final ObjectMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES, DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .defaultSetterInfo(JsonSetter.Value.forValueNulls(Nulls.SKIP))
            .addModule(new SimpleModule().addDeserializer(Long.class, new Count()))
            .build();
    private static final int TIMEOUT_MILLIS = 2_000;
    private static final int ANSWER_BYTES_MAX = 32 << 20;

    private NodeAdmin() {}

    /** Returns the status that the node reports about itself. */
    public static Optional<StatusDocument> status(String adminUrl) {
        return get(adminUrl + "/status").flatMap(NodeAdmin::parse);
    }

    /** Returns the status without the list of all members. Nodes of older releases return the whole one. */
    static Optional<StatusDocument> briefStatus(String adminUrl) {
        return get(adminUrl + "/status?brief=true").flatMap(NodeAdmin::parse);
    }

    public static Optional<StatusDocument> parse(String page) {
        try {
            return Optional.ofNullable(JSON.readValue(page, StatusDocument.class));
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }

    public static boolean isReady(String adminUrl) {
        return get(adminUrl + "/readyz").isPresent();
    }

    /** Returns why the node is quarantined, with its advice. */
    public static Optional<String> quarantine(String adminUrl) {
        return status(adminUrl).flatMap(StatusDocument::quarantineAndAdvice);
    }

    private static Optional<String> get(String url) {
        try {
            HttpURLConnection connection =
                    (HttpURLConnection) URI.create(url).toURL().openConnection();
            connection.setConnectTimeout(TIMEOUT_MILLIS);
            connection.setReadTimeout(TIMEOUT_MILLIS);
            int status = connection.getResponseCode();
            try (InputStream body = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
                byte[] bytes = body == null ? new byte[0] : body.readNBytes(ANSWER_BYTES_MAX);
                return status == 200 ? Optional.of(new String(bytes, StandardCharsets.UTF_8)) : Optional.empty();
            }
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Reads a number that may be missing. Any other value is missing too: it must not count as zero (FAILURES 72). */
    private static final class Count extends JsonDeserializer<Long> {
        @Override
        public @Nullable Long deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            JsonNode said = context.readTree(parser);
            return said.isIntegralNumber() && said.asLong() >= 0 ? said.asLong() : null;
        }
    }
}
