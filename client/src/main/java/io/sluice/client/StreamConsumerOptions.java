package io.sluice.client;

import io.sluice.api.v1.GroupJoin;
import java.time.Duration;
import java.util.function.Consumer;

/** The settings of a {@link StreamConsumer}. Immutable. */
public final class StreamConsumerOptions {
    private static final int TIMEOUT_SECONDS_DEFAULT = 3;

    private final GroupJoin join;
    private final long attemptsMax;
    private final Consumer<Throwable> errors;

    private StreamConsumerOptions(GroupJoin.Builder join, long attemptsMax, Consumer<Throwable> errors) {
        this.join = join.build();
        this.attemptsMax = attemptsMax;
        this.errors = errors;
    }

    /**
     * A member with a random name. A new group begins with the oldest records, and a failed record is tried for ever.
     */
    public static StreamConsumerOptions of(String stream, String group) {
        return new StreamConsumerOptions(
                GroupJoin.newBuilder()
                        .setStreamName(stream)
                        .setGroupName(group)
                        .setTimeoutSeconds(TIMEOUT_SECONDS_DEFAULT),
                Long.MAX_VALUE,
                error -> System.getLogger("io.sluice.client")
                        .log(System.Logger.Level.WARNING, "consumer of " + stream + " in group " + group, error));
    }

    /** The name must be unique in the group: a member replaces another of its name. */
    public StreamConsumerOptions withName(String member) {
        return with(join.toBuilder().setMemberName(member));
    }

    /** Where the group begins, if it is new. */
    public StreamConsumerOptions withStart(StartPosition position) {
        return with(join.toBuilder().setStartingPosition(position.starting()));
    }

    /** How long the member may be silent before it loses its shards: 3 (the default) to 300 seconds. */
    public StreamConsumerOptions withTimeout(Duration timeout) {
        if (timeout.toSeconds() < TIMEOUT_SECONDS_DEFAULT) {
            throw new IllegalArgumentException("a timeout is 3 to 300 seconds, not " + timeout);
        }
        return with(join.toBuilder().setTimeoutSeconds(Wire.seconds(timeout)));
    }

    /** The most records between two checkpoints: 1 to 10,000, by default 1,000. */
    public StreamConsumerOptions withBatch(int recordsMax) {
        return with(join.toBuilder().setMaxRecords(recordsMax));
    }

    /** A record that has failed so many times goes to this queue, and its shard goes on. */
    public StreamConsumerOptions withDeadLetters(String queue, int attempts) {
        if (attempts < 1 || queue.isEmpty()) {
            throw new IllegalArgumentException("dead letters need a queue and at least one attempt");
        }
        return new StreamConsumerOptions(join.toBuilder().setDeadLetterQueue(PromptCalls.key(queue)), attempts, errors);
    }

    /** Hears what processors throw, and why calls end. By default they are logged. It must not throw. */
    public StreamConsumerOptions withErrors(Consumer<Throwable> listener) {
        return new StreamConsumerOptions(join.toBuilder(), attemptsMax, listener);
    }

    GroupJoin join() {
        return join;
    }

    long attemptsMax() {
        return attemptsMax;
    }

    Consumer<Throwable> errors() {
        return errors;
    }

    private StreamConsumerOptions with(GroupJoin.Builder changed) {
        return new StreamConsumerOptions(changed, attemptsMax, errors);
    }
}
