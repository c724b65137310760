package io.sluice.cluster.fault;

/** One test of a {@link Scenario}. It has a thread of its own, and must call {@link Outage#begin} at least once. */
@FunctionalInterface
public interface Check {
    void run(Outage outage) throws Exception;
}
