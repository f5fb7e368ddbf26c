package dev.stator.node.wire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.linkwire.LinkBodies;
import dev.stator.node.message.LinkReply;
import dev.stator.node.message.LinkRequest;
import dev.stator.node.message.Message;
import dev.stator.node.version.ByteSink;
import dev.stator.node.version.ByteSource;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.InputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Compares today's codecs with the frames in {@code frames.properties}, which released nodes write and read. */
final class RecordedFramesTest {
    private static final long STAMP_MILLIS = 1L << 40;
    private static final long REQUEST_NUMBER = 300;
    private static final Map<String, Object> SAMPLES = FrameSamples.all();

    private final Properties recorded = new Properties();

    @BeforeEach
    void load() throws IOException {
        try (InputStream file = RecordedFramesTest.class.getResourceAsStream("frames.properties")) {
            recorded.load(file);
        }
    }

    @Test
    void everyTypeHasASample() {
        assertThat(Stream.of(Message.class, LinkRequest.class, LinkReply.class)
                        .flatMap(type -> MessageCodecTest.leavesOf(type).stream())
                        .filter(type -> SAMPLES.values().stream().noneMatch(type::isInstance))
                        .map(type -> "add(new " + type.getCanonicalName() + "(...));"))
                .as("lines to add to FrameSamples")
                .isEmpty();
    }

    @Test
    void everySampleHasARecordedFrameAndEveryFrameASample() {
        List<String> missing = SAMPLES.entrySet().stream()
                .filter(sample -> !recorded.containsKey(sample.getKey()))
                .map(sample -> sample.getKey() + "=" + write(sample.getValue()))
                .toList();

        assertThat(missing)
                .withFailMessage("Add to frames.properties:%n%s", String.join("\n", missing))
                .isEmpty();
        assertThat(SAMPLES.keySet()).containsAll(recorded.stringPropertyNames());
    }

    @TestFactory
    Stream<DynamicTest> recordedFrameIsReadAsItsSample() {
        return forEachFrame((frame, sample) -> assertThat(read(frame, sample))
                .usingRecursiveComparison()
                .ignoringCollectionOrderInFieldsMatchingRegexes(".*\\.writes") // a set, sorted by its reader
                .ignoringFieldsMatchingRegexes(
                        ".*\\.walk", ".*key\\.(position|hash)", ".*state\\.(digest|encoded)") // caches
                .isEqualTo(sample));
    }

    @TestFactory
    Stream<DynamicTest> sampleIsWrittenAsItsRecordedFrame() {
        return forEachFrame((frame, sample) -> {
            if (sample instanceof Message || sample instanceof Refusal) {
                assertThat(write(sample)).as("%s", sample).isEqualTo(frame);
            } else { // released nodes ignore what is appended to all other frames
                assertThat(content(write(sample))).as("%s", sample).startsWith(content(frame));
            }
        });
    }

    private Stream<DynamicTest> forEachFrame(BiConsumer<String, Object> check) {
        return DynamicTest.stream(
                SAMPLES.entrySet().stream().filter(sample -> recorded.containsKey(sample.getKey())),
                Map.Entry::getKey,
                sample -> check.accept(recorded.getProperty(sample.getKey()), sample.getValue()));
    }

    private static String content(String frame) {
        return frame.substring(2 * Frames.LENGTH_BYTES, frame.length() - 2 * Frames.CRC_BYTES);
    }

    private static String write(Object sample) {
        FrameWriter writer = new FrameWriter();
        IntFunction<ByteSink> frame = type -> writer.begin(type, STAMP_MILLIS);
        switch (sample) {
            case Message message -> writer.frame(message, STAMP_MILLIS);
            case LinkRequest request ->
                LinkBodies.write(
                        FrameSamples.PROFILE, request, type -> frame.apply(type).varint(REQUEST_NUMBER));
            case LinkReply reply ->
                LinkBodies.write(reply, type -> frame.apply(type).varint(REQUEST_NUMBER));
            case Hello hello -> hello.write(frame.apply(Frames.HELLO));
            case Welcome welcome -> welcome.write(frame.apply(Frames.WELCOME));
            case Refusal refusal -> refusal.write(frame.apply(Frames.REFUSED));
            case FrameSamples.Ping ping -> Hello.writeGenerations(ping.generations(), frame.apply(Frames.PING));
            case FrameSamples.Pong pong -> Hello.writeGenerations(pong.generations(), frame.apply(Frames.PONG));
            default -> throw new IllegalStateException("no frame holds " + sample);
        }
        byte[] bytes = new byte[writer.length()];
        writer.appendTo(Unpooled.wrappedBuffer(bytes).clear());
        return HexFormat.of().formatHex(bytes);
    }

    /** Reads a frame as the end of a connection does at which the sample arrives. */
    private static Object read(String frame, Object sample) {
        FrameReader reader = new FrameReader(WireSettings.DEFAULTS.frameBytesMax());
        ByteSource body = Objects.requireNonNull(
                reader.next(Unpooled.wrappedBuffer(HexFormat.of().parseHex(frame))));
        assertThat(reader.stampMillis()).isEqualTo(STAMP_MILLIS);
        if (sample instanceof LinkRequest) {
            assertThat(body.varint()).isEqualTo(REQUEST_NUMBER);
            assertThat(LinkBodies.readProfile(body)).isEqualTo(FrameSamples.PROFILE);
            return LinkBodies.readRequest(reader.type(), body);
        } else if (sample instanceof LinkReply) {
            assertThat(body.varint()).isEqualTo(REQUEST_NUMBER);
            return LinkBodies.readReply(reader.type(), body);
        }
        return switch (reader.type()) {
            case Frames.HELLO -> Hello.read(body);
            case Frames.WELCOME -> Welcome.read(body);
            case Frames.REFUSED -> Refusal.read(body);
            case Frames.PING -> new FrameSamples.Ping(Hello.readGenerations(body));
            case Frames.PONG -> new FrameSamples.Pong(Hello.readGenerations(body));
            default -> MessageCodec.read(reader.type(), body);
        };
    }
}
