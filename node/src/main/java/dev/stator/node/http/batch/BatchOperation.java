package dev.stator.node.http.batch;

import dev.stator.node.http.key.KeyResource;
import dev.stator.node.http.key.Preconditions;
import dev.stator.node.http.key.RequestOptions;
import dev.stator.node.http.message.Headers;
import dev.stator.node.http.message.Refused;
import dev.stator.node.message.ClientWrite;
import dev.stator.ring.Key;
import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * One operation of a batch, as the single request that it stands for. The code of single requests checks it and answers
 * it, so that both cannot differ.
 *
 * @param index its place in the batch, from 0
 * @param write empty for a get
 * @param ignored the field that has no effect, since another one takes precedence
 */
record BatchOperation(
        int index,
        Key key,
        HttpHeaders headers,
        Optional<ClientWrite> write,
        boolean isRetry,
        Optional<BatchField> ignored) {

    /** @throws Refused with a detail that begins with the name of a field */
    static BatchOperation of(int index, Map<BatchField, String> fields, KeyResource keys) throws Refused {
        String op = fields.getOrDefault(BatchField.OP, "").toLowerCase(Locale.ROOT);
        if (!BatchField.OP.isFor(op)) {
            throw Refused.badRequest(
                    "op must be get, put, patch, touch or delete" + (op.isEmpty() ? "" : ", not '" + op + "'"));
        }
        Key key = key(fields);
        HttpHeaders headers = headers(op, fields);
        Optional<ClientWrite> write = Optional.empty();
        if (op.equals("get")) {
            Preconditions.requireReadable(headers);
        } else if (op.equals("touch")) {
            write = Optional.of(keys.touchOf(key, headers));
        } else if (op.equals("patch")) {
            if (!fields.containsKey(BatchField.CONTENT_TYPE)) {
                headers.set(BatchField.CONTENT_TYPE.header(), Headers.MERGE_PATCH);
            }
            write = Optional.of(patch(key, headers, value(fields), keys));
        } else {
            write = Optional.of(
                    op.equals("put") ? keys.putOf(key, headers, value(fields)) : keys.deleteOf(key, headers));
        }
        return new BatchOperation(
                index, key, headers, write, RequestOptions.isRetry(headers), ignored(fields, headers));
    }

    private static Optional<BatchField> ignored(Map<BatchField, String> fields, HttpHeaders headers) throws Refused {
        return fields.containsKey(BatchField.TTL) && fields.containsKey(BatchField.EXPIRES)
                ? Optional.of(RequestOptions.prefersTtl(headers) ? BatchField.EXPIRES : BatchField.TTL)
                : Optional.empty();
    }

    private static ClientWrite patch(Key key, HttpHeaders headers, byte[] body, KeyResource keys) throws Refused {
        try {
            return keys.patchOf(key, headers, body);
        } catch (Refused e) {
            throw e.isOfBody()
                    ? Refused.badRequest(BatchField.VALUE + ": " + e.problem().detail())
                    : e;
        }
    }

    private static Key key(Map<BatchField, String> fields) throws Refused {
        String text = fields.get(BatchField.KEY);
        String encoded = fields.get(BatchField.KEY_BASE64);
        if (text != null && encoded != null) {
            throw Refused.badRequest("key and keyBase64 cannot both be given");
        }
        try {
            if (text != null) {
                return Key.of(text);
            } else if (encoded != null) {
                return Key.of(decoded(BatchField.KEY_BASE64, encoded));
            }
        } catch (IllegalArgumentException e) {
            throw Refused.badRequest((text == null ? BatchField.KEY_BASE64 : BatchField.KEY) + ": " + e.getMessage());
        }
        throw Refused.badRequest("key is missing");
    }

    private static HttpHeaders headers(String op, Map<BatchField, String> fields) throws Refused {
        HttpHeaders headers = // never sent, and checked by the code that reads them
                DefaultHttpHeadersFactory.headersFactory().withValidation(false).newHeaders();
        for (Map.Entry<BatchField, String> entry : fields.entrySet()) {
            BatchField field = entry.getKey();
            if (!field.isFor(op)) {
                throw Refused.badRequest(field + " is not for a " + op);
            }
            if (field.isHeader()) {
                headers.set(field.header(), entry.getValue());
            }
        }
        return headers;
    }

    private static byte[] value(Map<BatchField, String> fields) throws Refused {
        String value = fields.get(BatchField.VALUE);
        if (value == null) {
            throw Refused.badRequest("value is missing");
        }
        return decoded(BatchField.VALUE, value);
    }

    /**
     * Also reads the alphabet for URLs, and the lines that base64(1) prints. To search every value for these would
     * take longer than to decode it, so the usual form is tried first.
     */
    private static byte[] decoded(BatchField field, String text) throws Refused {
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException notUsual) {
            return decodedLeniently(field, text);
        }
    }

    private static byte[] decodedLeniently(BatchField field, String text) throws Refused {
        String plain =
                text.replace("\r\n", "").replace("\n", "").replace('-', '+').replace('_', '/');
        try {
            return Base64.getDecoder().decode(plain);
        } catch (IllegalArgumentException e) {
            throw Refused.badRequest(field + " is not base64: " + e.getMessage());
        }
    }
}
