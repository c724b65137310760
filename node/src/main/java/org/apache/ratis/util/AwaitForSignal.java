package org.apache.ratis.util;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Replaces the class of Ratis 3.3.1, which forgets a signal that comes while no thread waits. Its users check for work
 * and then wait, so a commit in between is applied 100 ms late, and an entry is sent with the next heartbeat. Here the
 * signal is kept for the next wait. Ratis has one waiting thread for each instance.
 */
public class AwaitForSignal {
    /** The thread that applies entries polls ten times a second, only to make up for lost signals. */
    private static final long UPDATER_WAIT_SECONDS = 1;

    private final boolean updater;
    private final String name;
    private final BlockingQueue<Boolean> signal = new ArrayBlockingQueue<>(1);

    public AwaitForSignal(Object name) {
        this.name = name + "-AwaitForSignal";
        this.updater = name.toString().endsWith("StateMachineUpdater");
    }

    public void await() throws InterruptedException {
        signal.take();
    }

    /** Whether a signal came in time. */
    public boolean await(long time, TimeUnit unit) throws InterruptedException {
        return (updater ? signal.poll(UPDATER_WAIT_SECONDS, TimeUnit.SECONDS) : signal.poll(time, unit)) != null;
    }

    public void signal() {
        signal.offer(true);
    }

    @Override
    public String toString() {
        return name;
    }
}
