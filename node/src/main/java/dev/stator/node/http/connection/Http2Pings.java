package dev.stator.node.http.connection;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.port.Requester;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.handler.codec.http2.DefaultHttp2PingFrame;
import io.netty.handler.codec.http2.Http2PingFrame;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Finds HTTP/2 clients that give up a write without a reset (PROTOCOL rule 8). Python's httpx keeps the connection open
 * after a timeout, and never reads it again. So a write that has waited goes on only after its client has answered a
 * PING. The writes of a connection share one PING. On the connection's loop.
 */
public final class Http2Pings extends ChannelInboundHandlerAdapter {
    private static final long ANSWER_MILLIS_MAX = 1_000;

    private final Channel connection;
    private final List<Consumer<Boolean>> waiting = new ArrayList<>();
    private long pings;
    private volatile long answeredNanos = System.nanoTime();

    public Http2Pings(Channel connection) {
        this.connection = connection;
    }

    /** The client of a write that was just read, of which {@code socket} knows whether its stream is open. */
    public Requester client(Requester socket) {
        return new Client(socket, arrivedNanos());
    }

    /** When the last bytes arrived. Only Linux tells how long they have waited for a paused process. */
    private long arrivedNanos() {
        long waitedMillis = connection instanceof EpollSocketChannel socket && socket.isActive()
                ? socket.tcpInfo().lastDataRecv()
                : 0;
        return System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(waitedMillis);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof Http2PingFrame ping && ping.ack() && ping.content() == pings) {
            answeredNanos = arrivedNanos();
            end(pings, true);
        }
        context.fireChannelRead(message);
    }

    /** @param then learns whether the client has answered in time */
    private void ping(Consumer<Boolean> then) {
        waiting.add(then);
        if (waiting.size() == 1) {
            long number = ++pings;
            connection.writeAndFlush(new DefaultHttp2PingFrame(number));
            connection.eventLoop().schedule(() -> end(number, false), ANSWER_MILLIS_MAX, TimeUnit.MILLISECONDS);
        }
    }

    private void end(long number, boolean isAnswered) {
        if (number == pings) {
            List<Consumer<Boolean>> due = List.copyOf(waiting);
            waiting.clear();
            due.forEach(then -> then.accept(isAnswered));
        }
    }

    private final class Client implements Requester {
        private final Requester socket;
        private final long sentNanos;
        private volatile boolean isSilent;

        Client(Requester socket, long sentNanos) {
            this.socket = socket;
            this.sentNanos = sentNanos;
        }

        @Override
        public OptionalLong unseenMillis() {
            OptionalLong unseen = isSilent ? OptionalLong.empty() : socket.unseenMillis();
            return unseen.isEmpty() ? unseen : OptionalLong.of(Math.max(unseen.getAsLong(), unheardMillis()));
        }

        private long unheardMillis() {
            long now = System.nanoTime();
            return TimeUnit.NANOSECONDS.toMillis(Math.min(now - sentNanos, now - answeredNanos));
        }

        @Override
        public void check(Runnable then) {
            socket.check(() -> {
                if (unseenMillis().isEmpty() || unheardMillis() <= ClientWrite.UNSEEN_MILLIS_MAX / 2) {
                    then.run();
                } else {
                    ping(isAnswered -> {
                        isSilent = !isAnswered;
                        then.run();
                    });
                }
            });
        }
    }
}
