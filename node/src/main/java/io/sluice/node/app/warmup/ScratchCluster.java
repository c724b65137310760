package io.sluice.node.app.warmup;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;

/** Two nodes in this process: the fewest that replicate, and forward calls to each other. */
final class ScratchCluster implements AutoCloseable {
    private final List<ScratchNodes.Member> nodes;
    private final List<Thread> starters = new ArrayList<>();
    private final ThreadFactory threads = ScratchLogFilter.hiddenThreads("warm-up-node");

    ScratchCluster(ScratchSettings settings, ScratchNodes factory, Consumer<String> failed) {
        this.nodes = settings.nodes().stream()
                .map(config -> factory.create(config, failed))
                .toList();
    }

    /** Returns at once. */
    void start() {
        nodes.forEach(node -> starters.add(run(node::start)));
    }

    boolean isReady() {
        return nodes.stream().allMatch(ScratchNodes.Member::isReady);
    }

    @Override
    public void close() {
        starters.forEach(Thread::interrupt);
        List<Thread> stoppers = nodes.stream().map(node -> run(node::stop)).toList();
        try {
            for (Thread thread : stoppers) {
                thread.join();
            }
            for (Thread thread : starters) {
                thread.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Thread run(Runnable task) {
        Thread thread = threads.newThread(task);
        thread.start();
        return thread;
    }
}
