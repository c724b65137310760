package io.sluice.node.app.warmup;

import io.grpc.StatusException;
import io.sluice.node.app.config.NodeConfig;
import io.sluice.node.storage.file.StoreFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a scratch cluster, calls it as clients of each kind and protocol do, and deletes it. Whatever fails here only
 * makes the warm-up less effective.
 */
public final class ScratchLoad implements WarmUp.Load, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ScratchLoad.class);

    /** After so many calls a node's JVM compiles a method; see {@code node.options}. */
    private static final int ROUNDS_MIN = 24;

    /** Ends the load whatever {@code warmUpMax} is: the scratch stream keeps all its records. */
    private static final int ROUNDS_MAX = 1_000;

    /** Enough for {@link #ROUNDS_MAX}. It must not take the space that the real node has in reserve. */
    private static final long DISK_BYTES = 128L << 20;

    private static final long RETRY_MILLIS = 50;
    private static final long TRANSFER_PAUSE_MILLIS = 2_000;

    private final NodeConfig real;
    private final ScratchNodes nodes;
    private final Thread thread = new Thread(this::run, "warm-up-cluster");
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final CompilerActivity compilers = CompilerActivity.ofThisJvm();
    private final AtomicLong failedCalls = new AtomicLong();
    private final AtomicInteger firstRounds = new AtomicInteger();
    private final AtomicInteger secondRounds = new AtomicInteger();
    private volatile String lastFailure = "";

    /** Why the load has ended by itself; empty if it has not. */
    private volatile String failure = "";

    /** Some calls that belong together; consecutive rounds go to different nodes. */
    private interface Calls {
        void make(int round) throws IOException, StatusException, InterruptedException;
    }

    /** @param real the scratch cluster uses TLS and access keys if this node does */
    public ScratchLoad(NodeConfig real, ScratchNodes nodes) {
        this.real = real;
        this.nodes = nodes;
        thread.setDaemon(true);
    }

    /** Deletes what a process that was killed during its warm-up has left. */
    public static void deleteLeftovers(NodeConfig real) {
        try {
            StoreFiles.delete(ScratchSettings.directory(real));
        } catch (IOException e) {
            LOG.warn("cannot delete the files of the warm-up: {}", e.toString());
        }
    }

    @Override
    public void start() {
        thread.start();
    }

    @Override
    public boolean isDone() {
        return stopping.getCount() == 0
                || Math.max(firstRounds.get(), secondRounds.get()) >= ROUNDS_MAX
                || (compilers.isQuiet() && rounds() >= ROUNDS_MIN);
    }

    @Override
    public String summary() {
        String rounds = rounds() + " rounds, " + failedCalls.get() + " failed calls";
        return lastFailure.isEmpty() ? rounds : rounds + "; last: " + lastFailure;
    }

    @Override
    public void stop() {
        stopping.countDown();
    }

    /** Stops, and waits until the scratch cluster is deleted. */
    @Override
    public void close() {
        stop();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private int rounds() {
        return Math.min(firstRounds.get(), secondRounds.get());
    }

    private void run() {
        try {
            if (real.dataDir().toFile().getUsableSpace()
                    < real.raft().freeBytesMin().bytes() + DISK_BYTES) {
                throw new IOException("the disk is nearly full");
            }
            ScratchSettings settings = ScratchSettings.create(real);
            ScratchLogFilter filter = new ScratchLogFilter(settings.name());
            filter.install(real.logging());
            try (ScratchCluster cluster = new ScratchCluster(settings, nodes, this::fail)) {
                cluster.start();
                load(settings, cluster);
            } finally {
                filter.stop();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException | RuntimeException e) {
            fail(e.toString());
        } finally {
            deleteLeftovers(real);
        }
        if (!failure.isEmpty()) {
            LOG.warn("cannot warm up, so the first calls will be slower: {}", failure);
        }
    }

    private void load(ScratchSettings settings, ScratchCluster cluster) throws IOException, InterruptedException {
        List<Thread> callers = new ArrayList<>();
        try (GrpcCalls grpc = new GrpcCalls(settings)) {
            // Meanwhile the cluster is founded.
            HttpCalls http = new HttpCalls(settings);
            while (!cluster.isReady()) {
                if (stopping.await(RETRY_MILLIS, TimeUnit.MILLISECONDS)) {
                    return;
                }
            }
            grpc.createResources();
            // Only two callers, which leave most of the CPU to other nodes on the same machine.
            callers.add(repeat(List.of(grpc::useQueues, grpc::consume, grpc::useTopic), 0, firstRounds));
            callers.add(repeat(List.of(grpc::useStream, http::useQueue, http::useTopicAndStream), 0, secondRounds));
            callers.add(repeat(List.of(grpc::transferLeadership), TRANSFER_PAUSE_MILLIS, new AtomicInteger()));
            stopping.await();
        }
        for (Thread caller : callers) {
            caller.join(TimeUnit.SECONDS.toMillis(1));
        }
    }

    private Thread repeat(List<Calls> round, long pauseMillis, AtomicInteger rounds) {
        Thread caller = new Thread(() -> repeatUntilStopped(round, pauseMillis, rounds), "warm-up-caller");
        caller.setDaemon(true);
        caller.start();
        return caller;
    }

    private void repeatUntilStopped(List<Calls> round, long pauseMillis, AtomicInteger rounds) {
        try {
            while (!stopping.await(pauseMillis, TimeUnit.MILLISECONDS)) {
                for (Calls calls : round) {
                    attempt(calls, rounds.get());
                }
                rounds.incrementAndGet();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void attempt(Calls calls, int round) throws InterruptedException {
        try {
            calls.make(round);
        } catch (IOException | StatusException | RuntimeException e) {
            if (!stopping.await(RETRY_MILLIS, TimeUnit.MILLISECONDS)) {
                failedCalls.incrementAndGet();
                lastFailure = e.toString();
            }
        }
    }

    private void fail(String reason) {
        if (stopping.getCount() > 0) {
            failure = reason;
            stop();
        }
    }
}
