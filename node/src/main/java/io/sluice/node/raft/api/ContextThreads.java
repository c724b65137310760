package io.sluice.node.raft.api;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadFactory;
import org.slf4j.MDC;

/**
 * Makes daemon threads with the logging context (MDC) of the thread that created this factory. The context tells which
 * node a thread works for, if a process has several.
 */
public final class ContextThreads implements ThreadFactory {
    private final String name;
    private final Map<String, String> context = Objects.requireNonNullElse(MDC.getCopyOfContextMap(), Map.of());

    public ContextThreads(String name) {
        this.name = name;
    }

    @Override
    public Thread newThread(Runnable task) {
        Runnable inContext = () -> {
            MDC.setContextMap(context);
            task.run();
        };
        Thread thread = new Thread(inContext, name);
        thread.setDaemon(true);
        return thread;
    }
}
