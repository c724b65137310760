package io.sluice.client.bench.fanout;

import io.sluice.client.bench.load.Bodies;

/**
 * The load on a topic or stream, where every reader gets every message.
 *
 * @param senders each has one call in flight
 * @param batch messages per call
 * @param rate messages per second of all senders; 0 for as many as the readers keep up with
 * @param verify whether to check every byte and account for every message
 */
public record FanoutOptions(
        int senders,
        int batch,
        int sizeBytes,
        int rate,
        int warmupSeconds,
        int seconds,
        int drainSeconds,
        boolean verify) {
    public FanoutOptions {
        range("senders", senders, 1, 256);
        range("batch", batch, 1, 500);
        range("size", sizeBytes, Bodies.BYTES_MIN, 1 << 20);
        range("rate", rate, 0, 10_000_000);
        range("warmup", warmupSeconds, 0, 86_400);
        range("secs", seconds, 1, 86_400);
    }

    static int range(String name, int value, int min, int max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(name + " must be " + min + " to " + max + ", not " + value);
        }
        return value;
    }
}
