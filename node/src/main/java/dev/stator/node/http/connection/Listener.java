package dev.stator.node.http.connection;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import java.net.InetSocketAddress;
import java.util.function.Consumer;

/** Where a server listens, on which loops, and with which kind of sockets. */
public record Listener(EventLoopGroup loops, ServerBootstrap server, InetSocketAddress address) {
    private static final WriteBufferWaterMark WATER_MARK = new WriteBufferWaterMark(64 * 1024, 1 << 20);

    /** Blocks until the port is bound. {@code accepted} builds the pipeline of each connection. */
    public Channel bind(Consumer<Channel> accepted) throws InterruptedException {
        return server.clone()
                .group(loops)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, WATER_MARK)
                .childHandler(each(accepted))
                .bind(address)
                .sync()
                .channel();
    }

    public static ChannelInitializer<Channel> each(Consumer<Channel> opened) {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                opened.accept(channel);
            }
        };
    }
}
