package dev.stator.node.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.local.LocalIoHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class NettyLoopTest {
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final List<Throwable> bugs = new ArrayList<>();
    private final NettyLoop loop = new NettyLoop(channel.eventLoop(), bugs::add);
    private final IllegalStateException bug = new IllegalStateException("a bug");

    @Test
    void exceptionOfATaskIsReported() {
        loop.execute(this::fail);

        channel.runPendingTasks();

        assertThat(bugs).containsExactly(bug);
    }

    @Test
    void exceptionOfATaskThatRunsInPlaceIsReported() {
        assertThatThrownBy(() -> loop.run(this::fail)).isSameAs(bug);

        assertThat(bugs).containsExactly(bug);
    }

    @Test
    void workForALoopThatHasEndedFirstIsNoBug() {
        EventLoopGroup loops = new MultiThreadIoEventLoopGroup(2, LocalIoHandler.newFactory());
        try {
            NettyLoop running = new NettyLoop(loops.next(), bugs::add);
            EventLoop ended = loops.next();
            var _ = ended.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();

            running.run(() -> ended.execute(() -> {}));

            assertThat(bugs).isEmpty();
        } finally {
            var _ = loops.shutdownGracefully(0, 0, TimeUnit.SECONDS);
        }
    }

    @Test
    void periodicTasksRunTogetherAndOnce() {
        List<String> run = new ArrayList<>();
        channel.freezeTime();
        channel.advanceTimeBy(
                NettyLoop.nanosToNextPeriod(channel.eventLoop().ticker().nanoTime(), 1_000), TimeUnit.NANOSECONDS);
        loop.nextPeriod(1_000, () -> run.add("slow"));
        pass(700);
        loop.nextPeriod(500, () -> run.add("quick"));

        pass(299);
        assertThat(run).isEmpty();
        pass(1);
        assertThat(run).containsExactly("slow", "quick");
        pass(2_000);
        assertThat(run).hasSize(2);
    }

    private void pass(long millis) {
        channel.advanceTimeBy(millis, TimeUnit.MILLISECONDS);
        channel.runScheduledPendingTasks();
    }

    private void fail() {
        throw bug;
    }
}
