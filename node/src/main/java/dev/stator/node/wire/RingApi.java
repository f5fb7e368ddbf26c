package dev.stator.node.wire;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.stator.node.kernel.RingControl;
import dev.stator.node.kernel.TransferReport;
import dev.stator.node.rollback.RollbackControl;
import dev.stator.ring.DiskId;
import dev.stator.ring.RingFormatException;
import dev.stator.ring.RingState;
import dev.stator.ring.RingStateCodec;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.nio.charset.StandardCharsets;

/**
 * The ring API of the internode port, which the operator's {@code RingPublisher} calls with the operator's certificate.
 * A published ring goes through {@link RingControl} to the {@code RingKeeper}. Errors are problem+json.
 *
 * <ul>
 *   <li>{@code GET /v1/ring} returns the node's ring, encoded by {@link RingStateCodec}.
 *   <li>{@code PUT /v1/ring} publishes a ring, and returns the node's report to the planner of ring changes.
 *   <li>{@code PUT /v1/accept-rollback}, with this node's disk ID as its body, accepts that a quarantined node
 *       has lost writes. The process exits after the answer, and continues with that disk when it starts again.
 * </ul>
 */
final class RingApi extends SimpleChannelInboundHandler<FullHttpRequest> {
    private static final String RING = "/v1/ring";
    private static final String ROLLBACK = "/v1/accept-rollback";
    private static final String BINARY = "application/octet-stream";
    private static final String JSON = "application/json";
    private static final String PROBLEM = "application/problem+json";

    private final boolean isOperator;
    private final LocalNode self;
    private final InboundContext node;

    /** @param isOperator whether the caller has the operator's certificate of this cluster; other callers get 403 */
    RingApi(boolean isOperator, LocalNode self, InboundContext node) {
        this.isOperator = isOperator;
        this.self = self;
        this.node = node;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, FullHttpRequest request) {
        if (!request.decoderResult().isSuccess()) {
            ctx.writeAndFlush(last(problem(HttpResponseStatus.BAD_REQUEST, "not an HTTP request")));
        } else if (!isOperator) {
            ctx.writeAndFlush(
                    last(problem(HttpResponseStatus.FORBIDDEN, "needs a client certificate of " + self.operatorUri())));
        } else {
            byte[] body = ByteBufUtil.getBytes(request.content());
            switch (new QueryStringDecoder(request.uri()).rawPath()) {
                case RING -> ring(ctx, request.method(), body);
                case ROLLBACK -> rollback(ctx, request.method(), body);
                default ->
                    refuse(ctx, HttpResponseStatus.NOT_FOUND, "this port serves only " + RING + " and " + ROLLBACK);
            }
        }
    }

    private void ring(ChannelHandlerContext ctx, HttpMethod method, byte[] body) {
        if (method.equals(HttpMethod.GET)) {
            get(ctx);
        } else if (method.equals(HttpMethod.PUT)) {
            put(ctx, body);
        } else {
            notAllowed(ctx, "GET, PUT", method);
        }
    }

    private static void notAllowed(ChannelHandlerContext ctx, String allowed, HttpMethod method) {
        FullHttpResponse response = problem(HttpResponseStatus.METHOD_NOT_ALLOWED, allowed + ", not " + method);
        response.headers().set(HttpHeaderNames.ALLOW, allowed);
        ctx.writeAndFlush(response);
    }

    private void get(ChannelHandlerContext ctx) {
        node.ring()
                .ring()
                .ifPresentOrElse(
                        ring -> ctx.writeAndFlush(response(HttpResponseStatus.OK, BINARY, RingStateCodec.encode(ring))),
                        () -> refuse(ctx, HttpResponseStatus.NOT_FOUND, "this node has no ring yet"));
    }

    private void put(ChannelHandlerContext ctx, byte[] body) {
        RingState ring;
        try {
            ring = RingStateCodec.decode(body);
        } catch (RingFormatException e) {
            refuse(ctx, HttpResponseStatus.BAD_REQUEST, String.valueOf(e.getMessage()));
            return;
        }
        node.ring().adopt(ring, adoption -> ctx.executor().execute(() -> adopted(ctx, adoption)));
    }

    private void adopted(ChannelHandlerContext ctx, RingControl.Adoption adoption) {
        if (adoption instanceof RingControl.Adoption.Adopted adopted) {
            byte[] json = bytes(json(adopted.epoch(), node.ring().report()));
            ctx.writeAndFlush(response(HttpResponseStatus.OK, JSON, json));
        } else if (adoption instanceof RingControl.Adoption.Refused refused) {
            refuse(ctx, HttpResponseStatus.CONFLICT, refused.reason());
        } else {
            throw new IllegalStateException("no such adoption: " + adoption);
        }
    }

    /** The fields have the names of those in the admin port's {@code /status}. */
    private static ObjectNode json(long epoch, TransferReport report) {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("epoch", epoch)
                .put("settled", report.settled())
                .put("unfilled", report.unfilled().size())
                .put("sealed", report.isSealed())
                .put("hintsTotal", report.hintsTotal());
        ArrayNode transfers = json.putArray("transfers");
        report.transfers()
                .forEach(copy -> transfers
                        .addObject()
                        .put("partition", copy.partition())
                        .put("from", copy.from().toString())
                        .put("to", copy.to().toString())
                        .put("records", copy.records())
                        .put("bytes", copy.bytes()));
        return json;
    }

    private void rollback(ChannelHandlerContext ctx, HttpMethod method, byte[] body) {
        if (!method.equals(HttpMethod.PUT)) {
            notAllowed(ctx, "PUT", method);
            return;
        }
        DiskId diskId;
        try {
            diskId = DiskId.parse(new String(body, StandardCharsets.US_ASCII).strip());
        } catch (IllegalArgumentException e) {
            refuse(ctx, HttpResponseStatus.BAD_REQUEST, "the body must be this node's disk ID");
            return;
        }
        node.rollback().accept(diskId, acceptance -> ctx.executor().execute(() -> accepted(ctx, acceptance)));
    }

    private static void accepted(ChannelHandlerContext ctx, RollbackControl.Acceptance acceptance) {
        if (acceptance instanceof RollbackControl.Acceptance.Accepted accepted) {
            ctx.writeAndFlush(last(response(HttpResponseStatus.NO_CONTENT, JSON, new byte[0])))
                    .addListener(done -> accepted.beginAnew().run()); // even if the answer cannot be written
        } else if (acceptance instanceof RollbackControl.Acceptance.Refused refused) {
            refuse(ctx, HttpResponseStatus.CONFLICT, refused.reason());
        } else {
            throw new IllegalStateException("no such acceptance: " + acceptance);
        }
    }

    private static void refuse(ChannelHandlerContext ctx, HttpResponseStatus status, String detail) {
        ctx.writeAndFlush(problem(status, detail));
    }

    private static FullHttpResponse problem(HttpResponseStatus status, String detail) {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("type", "about:blank")
                .put("title", status.reasonPhrase())
                .put("status", status.code())
                .put("detail", detail);
        return response(status, PROBLEM, bytes(json));
    }

    /** The connection closes after this response. */
    private static FullHttpResponse last(FullHttpResponse response) {
        HttpUtil.setKeepAlive(response, false);
        return response;
    }

    private static byte[] bytes(ObjectNode json) {
        return json.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static FullHttpResponse response(HttpResponseStatus status, String type, byte[] body) {
        FullHttpResponse response =
                new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status, Unpooled.wrappedBuffer(body));
        response.headers().set(HttpHeaderNames.CONTENT_TYPE, type).setInt(HttpHeaderNames.CONTENT_LENGTH, body.length);
        return response;
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        InternodeServer.closeOn(cause, ctx);
    }
}
