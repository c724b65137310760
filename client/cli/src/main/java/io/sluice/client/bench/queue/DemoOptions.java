package io.sluice.client.bench.queue;

/**
 * Settings of the demo.
 *
 * @param seconds how long messages are sent, 6 to 3600
 * @param ratePerSecond messages per second, 1 to 100,000
 * @param killCommand shell command that kills a node; {@code {node}} is replaced by its number; empty to kill none
 * @param restartCommand shell command that restarts the node 5 s later
 * @param drainSeconds how long to wait for acknowledged messages that have not been received
 */
public record DemoOptions(int seconds, int ratePerSecond, String killCommand, String restartCommand, int drainSeconds) {

    public DemoOptions {
        if (seconds < 1 || seconds > 3600 || ratePerSecond < 1 || ratePerSecond > 100_000) {
            throw new IllegalArgumentException("a demo lasts 1 to 3600 s at 1 to 100000 messages per second");
        }
    }
}
