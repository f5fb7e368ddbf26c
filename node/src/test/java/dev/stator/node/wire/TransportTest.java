package dev.stator.node.wire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.testkit.Eventually;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class TransportTest {
    private static final int CALLERS = 20;

    static Stream<Transport> transports() {
        return Stream.of(Transport.best(), Transport.NIO).distinct();
    }

    @ParameterizedTest
    @MethodSource("transports")
    void portAcceptsSixteenWaitingConnectionsInOneTurn(Transport transport) throws IOException, InterruptedException {
        EventLoopGroup loop = transport.loops(1, new DefaultThreadFactory("accept"));
        Accepts accepts = new Accepts();
        try {
            Channel port = transport
                    .server()
                    .group(loop)
                    .option(ChannelOption.AUTO_READ, false)
                    .handler(accepts)
                    .childHandler(new ChannelInboundHandlerAdapter())
                    .bind(InetAddress.getLoopbackAddress(), 0)
                    .sync()
                    .channel();
            InetSocketAddress address = (InetSocketAddress) port.localAddress();
            for (int i = 0; i < CALLERS; i++) {
                new Socket(address.getAddress(), address.getPort()).close(); // it stays in the backlog
            }

            port.config().setAutoRead(true);

            Eventually.await("all connections").until(() -> accepts.total() == CALLERS);
            assertThat(accepts.byTurn.get(0)).isEqualTo(16);
        } finally {
            loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).sync();
        }
    }

    /** Counts and closes the connections that the port accepts. */
    private static final class Accepts extends ChannelInboundHandlerAdapter {
        private final List<Integer> byTurn = new CopyOnWriteArrayList<>();
        private int inThisTurn;

        @Override
        public void channelRead(ChannelHandlerContext ctx, Object accepted) {
            inThisTurn++;
            ((Channel) accepted).unsafe().closeForcibly();
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext ctx) {
            byTurn.add(inThisTurn);
            inThisTurn = 0;
        }

        int total() {
            return byTurn.stream().mapToInt(Integer::intValue).sum();
        }
    }
}
