package io.sluice.node.raft.transport;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.sluice.node.raft.api.ContextThreads;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The threads of a node's Raft connections. Tasks that come after {@link #close} are dropped. */
public final class TransportThreads implements AutoCloseable {
    private static final int PROCESSORS_FOR_EACH_LOOP = 4;
    private static final int ENTRY_LOOPS_MAX = 4;
    private static final long IDLE_SECONDS = 60;

    private final EventLoopGroup control = loops("raft-control", 1);
    private final EventLoopGroup entries = loops(
            "raft-entries",
            Math.max(
                    1,
                    Math.min(ENTRY_LOOPS_MAX, Runtime.getRuntime().availableProcessors() / PROCESSORS_FOR_EACH_LOOP)));

    /** Its users run only a few tasks for each replica at a time. */
    private final ExecutorService blocking = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            new ContextThreads("raft-replica"),
            new ThreadPoolExecutor.DiscardPolicy());

    /** For tasks that take a replica's locks, or read the disk. Each begins at once. */
    public Executor blocking() {
        return blocking;
    }

    /** Runs a task that does not block. */
    public void schedule(long millis, Runnable task) {
        try {
            var unused = control.schedule(task, millis, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException closed) {
            // The node is stopping.
        }
    }

    EventLoop loop(Traffic traffic) {
        return (traffic == Traffic.CONTROL ? control : entries).next();
    }

    static Class<? extends SocketChannel> socketType() {
        return Epoll.isAvailable() ? EpollSocketChannel.class : NioSocketChannel.class;
    }

    /** gRPC chooses between epoll and NIO in the same way, so the connections that it accepts can move here. */
    private static EventLoopGroup loops(String name, int threads) {
        return new MultiThreadIoEventLoopGroup(
                threads,
                new ContextThreads(name),
                Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
    }

    /** Closes all connections. Interrupts nothing, because that would close a replica's files. */
    @Override
    public void close() {
        var unusedControl = control.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        var unusedEntries = entries.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        blocking.shutdown();
    }
}
