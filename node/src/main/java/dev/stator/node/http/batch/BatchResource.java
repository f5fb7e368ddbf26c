package dev.stator.node.http.batch;

import dev.stator.node.http.connection.ExchangeHandler;
import dev.stator.node.http.key.Checksums;
import dev.stator.node.http.key.KeyResource;
import dev.stator.node.http.key.Preconditions;
import dev.stator.node.http.key.RequestOptions;
import dev.stator.node.http.message.Accept;
import dev.stator.node.http.message.Answer;
import dev.stator.node.http.message.Headers;
import dev.stator.node.http.message.Incoming;
import dev.stator.node.http.message.Problem;
import dev.stator.node.http.message.Refused;
import dev.stator.node.port.Requester;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.List;
import java.util.function.Consumer;

/**
 * {@code /v1/batch} (docs/reference/API.md): checks the headers of a batch, and starts its {@link BatchRun}. Any
 * thread.
 */
public final class BatchResource {
    static final int OPERATIONS_MAX = 1_000;
    static final int VERSION_BYTES_MAX = 8 << 20;

    /** What all batches of a node share. */
    public record BatchContext(KeyResource keys, ExchangeHandler.Budgets budgets, int maxValueBytes) {}

    private final BatchContext context;

    public BatchResource(BatchContext context) {
        this.context = context;
    }

    /** On the loop of the request. */
    public void post(Incoming request, int timeout, Requester client, Consumer<Answer> then) throws Refused {
        HttpHeaders headers = request.head().headers();
        requireNoHeaderOfOneKey(headers);
        requireJsonOfBrowsers(headers);
        Accept.of(headers.getAll(HttpHeaderNames.ACCEPT)).requireOneOf(List.of(Headers.JSON.toString()));
        KeyResource.requireNoEncoding(headers, "a batch takes no Content-Encoding: send it uncompressed");
        byte[] body = request.body();
        Checksums.verify(headers, body);
        BatchRun.BatchOptions batchOptions =
                new BatchRun.BatchOptions(timeout, client, RequestOptions.isRetry(headers));
        new BatchRun(context, batchOptions, request.loop(), then).start(body);
    }

    /** A client that relies on such a header would write something else than it means. */
    private static void requireNoHeaderOfOneKey(HttpHeaders headers) throws Refused {
        for (BatchField field : BatchField.ALL) {
            boolean isOfBatch = field == BatchField.CONTENT_TYPE || field == BatchField.RETRY;
            if (field.isHeader() && !isOfBatch && headers.contains(field.header())) {
                throw Refused.badRequest(field.header() + " is for one key: give " + field + " in each operation");
            }
        }
        Preconditions.ofWrite(headers); // refuses dates as conditions
    }

    /**
     * A page of any site can make a browser post a form or plain text, with the user's login at a gateway. For JSON the
     * browser asks for permission first, which the store never gives.
     */
    private static void requireJsonOfBrowsers(HttpHeaders headers) throws Refused {
        String type =
                headers.get(HttpHeaderNames.CONTENT_TYPE, "").split(";", 2)[0].strip();
        if (headers.contains(HttpHeaderNames.ORIGIN) && !Headers.JSON.contentEqualsIgnoreCase(type)) {
            throw new Refused(
                    Problem.of(415, "content-type", "a batch from a browser must have Content-Type: application/json"));
        }
    }
}
