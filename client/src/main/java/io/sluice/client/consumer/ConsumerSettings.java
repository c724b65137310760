package io.sluice.client.consumer;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Settings of a {@link QueueConsumer}.
 *
 * @param concurrency number of handler threads, 1 to 1000
 * @param prefetch maximum number of messages that wait or are being handled; from {@code concurrency} to 10,000. Within
 *     it, the consumer holds a message for each handler, plus as many as they finish in half a second, and returns one
 *     that has waited for 2 s. As many again may wait for the node to confirm their acknowledgement
 * @param visibility visibility timeout, 1 s to 12 h in whole seconds; the consumer extends it after a third of the time
 *     until the message is acknowledged or returned
 * @param extendMax how long the consumer keeps extending the visibility timeout of a message
 * @param retryDelay how long a message stays hidden after its handler failed, in whole seconds; more than 11 h count
 *     as 11 h
 * @param answerTimeout how long a node may take to answer before the consumer switches to another node
 * @param drain how long handlers may continue when the consumer is closed
 * @param systemAttributes AWS names to receive, or {@code All}
 * @param attributes names, {@code All}, {@code .*} or {@code prefix.*}
 * @param heartbeat 3 s to 300 s in whole seconds opens a session: the node keeps messages leased while it receives
 *     heartbeats, and returns them to the queue at once when the connection breaks or carries none for this long. Zero
 *     for no session: the consumer then extends {@code visibility}, and keeps its messages through a broken connection
 * @param name consumer name shown in traces, browse results and dead letters, up to 80 characters
 * @param retryDelayMax the retry delay doubles with each receive of a message, up to this; the system attribute
 *     {@code ApproximateReceiveCount} must be among those received
 * @param handlerTimeout after this a handler is interrupted and its message has failed; zero for no limit
 * @param defaultRetryDelay whether a queue's RetryPolicy replaces the retry delay; true until {@link #withRetryDelay}
 */
public record ConsumerSettings(
        int concurrency,
        int prefetch,
        Duration visibility,
        Duration extendMax,
        Duration retryDelay,
        Duration answerTimeout,
        Duration drain,
        List<String> systemAttributes,
        List<String> attributes,
        Duration heartbeat,
        String name,
        Duration retryDelayMax,
        Duration handlerTimeout,
        boolean defaultRetryDelay) {

    /** Upper bound of {@code prefetch}, which is also the maximum credit of a stream. */
    public static final int PREFETCH_MAX = 10_000;

    private static final int HELD_PER_HANDLER_MAX = 10;
    private static final Duration RETRY_DELAY = Duration.ofSeconds(5);

    public ConsumerSettings {
        systemAttributes = List.copyOf(systemAttributes);
        attributes = List.copyOf(attributes);
        if (concurrency < 1 || concurrency > 1000) {
            throw new IllegalArgumentException("concurrency is 1 to 1000, not " + concurrency);
        }
        if (prefetch < concurrency || prefetch > PREFETCH_MAX) {
            throw new IllegalArgumentException("prefetch is concurrency to " + PREFETCH_MAX + ", not " + prefetch);
        }
        if (visibility.toSeconds() < 1 || fraction(visibility) || fraction(retryDelay) || fraction(heartbeat)) {
            throw new IllegalArgumentException("visibility, retryDelay and heartbeat are whole seconds");
        }
        if (name.length() > 80) {
            throw new IllegalArgumentException("a name has at most 80 characters, not " + name.length());
        }
        if (!heartbeat.isZero() && (heartbeat.toSeconds() < 3 || heartbeat.toSeconds() > 300)) {
            throw new IllegalArgumentException("heartbeat is 3 s to 300 s, or zero, not " + heartbeat);
        }
        if (fraction(retryDelayMax) || retryDelayMax.compareTo(retryDelay) < 0) {
            throw new IllegalArgumentException("retryDelayMax is whole seconds, and at least retryDelay");
        }
        if (handlerTimeout.isNegative()) {
            throw new IllegalArgumentException("handlerTimeout is positive or zero, not " + handlerTimeout);
        }
    }

    /**
     * Returns the defaults for so many handlers: at most ten messages for each, a visibility timeout of 30 s, and a
     * retry after 5 s.
     */
    public static ConsumerSettings of(int concurrency) {
        return new ConsumerSettings(
                concurrency,
                concurrency * HELD_PER_HANDLER_MAX,
                /* visibility= */ Duration.ofSeconds(30),
                /* extendMax= */ Duration.ofHours(12),
                RETRY_DELAY,
                /* answerTimeout= */ Duration.ofSeconds(5),
                /* drain= */ Duration.ofSeconds(10),
                List.of("All"),
                List.of("All"),
                /* heartbeat= */ Duration.ZERO,
                "java-" + ProcessHandle.current().pid(),
                RETRY_DELAY,
                /* handlerTimeout= */ Duration.ZERO,
                /* defaultRetryDelay= */ true);
    }

    /** Returns a copy with this visibility timeout. */
    public ConsumerSettings withVisibility(Duration newVisibility) {
        return with(draft -> draft.visibility = newVisibility);
    }

    /** Returns a copy with this prefetch. */
    public ConsumerSettings withPrefetch(int newPrefetch) {
        return with(draft -> draft.prefetch = newPrefetch);
    }

    /** Returns a copy with this drain time. */
    public ConsumerSettings withDrain(Duration newDrain) {
        return with(draft -> draft.drain = newDrain);
    }

    /** Returns a copy that opens a session with this heartbeat timeout. */
    public ConsumerSettings withHeartbeat(Duration newHeartbeat) {
        return with(draft -> draft.heartbeat = newHeartbeat);
    }

    /** Returns a copy without a session, as by default: the consumer keeps its leases through a broken connection. */
    public ConsumerSettings withKeptLeases() {
        return withHeartbeat(Duration.ZERO);
    }

    /** Returns a copy with this consumer name. */
    public ConsumerSettings withName(String newName) {
        return with(draft -> draft.name = newName);
    }

    /**
     * Returns a copy whose retry delay doubles from the first to the longest, which counts up to 11 h. It wins over a
     * queue's RetryPolicy.
     */
    public ConsumerSettings withRetryDelay(Duration first, Duration longest) {
        return with(draft -> {
            draft.retryDelay = first;
            draft.retryDelayMax = longest;
            draft.defaultRetryDelay = false;
        });
    }

    /** Returns a copy with this time limit for each handler. */
    public ConsumerSettings withHandlerTimeout(Duration timeout) {
        return with(draft -> draft.handlerTimeout = timeout);
    }

    /** Returns a copy that leaves a silent node after this long. */
    public ConsumerSettings withAnswerTimeout(Duration timeout) {
        return with(draft -> draft.answerTimeout = timeout);
    }

    /** The node keeps the leases of a session, and ends them with its stream. Otherwise the consumer keeps them. */
    boolean keepsLeases() {
        return heartbeat.isZero();
    }

    /** A node hides a message for at most 12 h from its receive, so the longest delay leaves the handler an hour. */
    Duration retryDelayAfter(long receiveCount) {
        long doubled = retryDelay.toSeconds() << Math.max(0, Math.min(16, receiveCount - 1));
        long delay = Math.max(retryDelay.toSeconds(), Math.min(doubled, retryDelayMax.toSeconds()));
        return Duration.ofSeconds(Math.min(delay, Duration.ofHours(11).toSeconds()));
    }

    private ConsumerSettings with(Consumer<Draft> change) {
        Draft draft = new Draft(this);
        change.accept(draft);
        return new ConsumerSettings(
                concurrency,
                draft.prefetch,
                draft.visibility,
                extendMax,
                draft.retryDelay,
                draft.answerTimeout,
                draft.drain,
                systemAttributes,
                attributes,
                draft.heartbeat,
                draft.name,
                draft.retryDelayMax,
                draft.handlerTimeout,
                draft.defaultRetryDelay);
    }

    /** Mutable copy of the settings, used by the {@code with} methods. */
    private static final class Draft {
        private int prefetch;
        private Duration visibility;
        private Duration drain;
        private Duration heartbeat;
        private String name;
        private Duration retryDelay;
        private Duration retryDelayMax;
        private Duration handlerTimeout;
        private Duration answerTimeout;
        private boolean defaultRetryDelay;

        Draft(ConsumerSettings settings) {
            this.prefetch = settings.prefetch;
            this.visibility = settings.visibility;
            this.drain = settings.drain;
            this.heartbeat = settings.heartbeat;
            this.name = settings.name;
            this.retryDelay = settings.retryDelay;
            this.retryDelayMax = settings.retryDelayMax;
            this.handlerTimeout = settings.handlerTimeout;
            this.answerTimeout = settings.answerTimeout;
            this.defaultRetryDelay = settings.defaultRetryDelay;
        }
    }

    private static boolean fraction(Duration time) {
        return !time.equals(Duration.ofSeconds(time.toSeconds()));
    }
}
