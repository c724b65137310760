package io.sluice.client;

/** Processes the records of one shard under one lease, in order, on one thread. */
@FunctionalInterface
public interface RecordProcessor {
    /** Why a processor ends. */
    enum Ending {
        /** All records of the shard are processed. */
        SHARD_ENDED,
        /** The shard is handed over, or the consumer is closing. */
        RELEASED,
        /** The lease was lost, or a flush failed. What came after the last checkpoint will be processed again. */
        LOST
    }

    /** If it throws, it is called again with the same record, unless that goes to the dead-letter queue. */
    void process(StreamRecord record) throws Exception;

    /** Makes durable what {@link #process} has only buffered. It is called before each checkpoint. */
    default void flush() throws Exception {}

    /** The last call. */
    default void close(Ending ending) {}
}
