package dev.stator.node.http.message;

import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;

/**
 * The body of an answer. Its length is known in advance, so that the node can refuse a request before it encodes many
 * megabytes. It is encoded in chunks from existing arrays.
 */
public interface Body {
    /** A multiple of three, so that Base64 pads only the last chunk of a part. */
    int CHUNK_BYTES = 48 << 10;

    Body EMPTY = of(new byte[0]);

    int length();

    List<Part> parts();

    /** Bytes to send, raw or in Base64. */
    record Part(ByteBuffer bytes, boolean isBase64) {
        public static Part of(byte[] bytes) {
            return new Part(ByteBuffer.wrap(bytes), false);
        }

        int size() {
            return bytes.remaining();
        }

        static int base64Length(int bytes) {
            return Math.toIntExact((bytes + 2L) / 3 * 4);
        }

        /** The encoded chunk that begins at byte {@code from}. */
        ByteBuffer chunk(int from) {
            ByteBuffer raw = bytes.slice(bytes.position() + from, Math.min(CHUNK_BYTES, size() - from));
            return isBase64 ? Base64.getEncoder().encode(raw) : raw;
        }
    }

    static Body of(byte[] bytes) {
        return of(ByteBuffer.wrap(bytes));
    }

    /** A body of these bytes, without a copy. */
    static Body of(ByteBuffer bytes) {
        return new Body() {
            @Override
            public int length() {
                return bytes.remaining();
            }

            @Override
            public List<Part> parts() {
                return List.of(new Part(bytes, false));
            }

            @Override
            public ByteBuffer whole() {
                return bytes.duplicate();
            }
        };
    }

    /** A body of these parts, one after the other. */
    static Body of(List<Part> parts) {
        long length = 0;
        for (Part part : parts) {
            length += part.isBase64() ? Part.base64Length(part.size()) : part.size();
        }
        int whole = Math.toIntExact(length);
        return new Body() {
            @Override
            public int length() {
                return whole;
            }

            @Override
            public List<Part> parts() {
                return parts;
            }
        };
    }

    /** The whole body. */
    default ByteBuffer whole() {
        ByteBuffer all = ByteBuffer.allocate(length());
        for (Part part : parts()) {
            for (int from = 0; from < part.size(); from += CHUNK_BYTES) {
                all.put(part.chunk(from));
            }
        }
        return all.flip();
    }
}
