package io.sluice.node.model;

/**
 * Format versions of a tablet's log and rows, named by their features. Each replica applies an entry by the rules of
 * the version in force at that entry, so a rule that writes other rows than a released version did must check {@link
 * Moment#format()}. Such a check stays for as long as old logs can be opened. Code outside the rules asks only for
 * features above {@link #LOWEST_SERVED}.
 */
public final class Format {
    /** The log of every tablet begins with it. */
    public static final int FIRST = 1;

    /** A retry of a receive and the undo of its first attempt exclude each other. */
    public static final int RETRIES_AFTER_UNDO = 2;

    /** Message ids differ between clusters. */
    public static final int ID_MASKS = 6;

    /** The outside endpoints of a topic share the payload of a message. */
    public static final int SHARED_PAYLOADS = 6;

    /** A failed delivery schedules the cleanup that removes it. */
    public static final int EXPIRING_FAILURES = 6;

    /** Any receipt deletes a message of a standard queue, and not only its newest. */
    public static final int ANY_RECEIPT_DELETES = 7;

    /** A stream that keeps its records forever archives closed shards when it has too many. */
    public static final int ARCHIVED_SHARDS = 8;

    /** A cluster that is founded with it places its data tablets on some of the nodes. */
    public static final int PLACEMENT = 8;

    /** A lost tablet begins again empty, in a new {@link Generation} and with this format. */
    public static final int ABANDONED_TABLETS = 9;

    /** A request id is remembered after its reply. */
    public static final int REMEMBERED_REQUEST_IDS = 10;

    /** A moved FIFO message remembers its first id. */
    public static final int KEPT_FIFO_IDS = 10;

    /** The filter of a subscription is stored without blanks. */
    public static final int COMPACT_FILTERS = 10;

    /** A stream stores the time at which it got a KMS key. */
    public static final int STREAM_KEY_TIMES = 10;

    /** The commands of an entry share one budget for overdue work, and the rest waits for later entries. */
    public static final int BOUNDED_ENTRIES = 11;

    /** A message that arrives from another queue has its time of sending in its state. */
    public static final int ARRIVAL_TIMES = 11;

    /** Queues count their bytes and can be limited, and accounts count their resources. */
    public static final int QUOTAS = 12;

    /** A visibility timeout that a handler sets outlasts its pipe's, and an unseen message can stay hidden. */
    public static final int HANDLER_TIMEOUTS = 13;

    /** The lifetime of a delayed message begins when it is due. */
    public static final int LIFETIME_AFTER_DELAY = 13;

    /** A delivery's plan names the rules by which its records are read, and new ones read every value exactly. */
    public static final int EXACT_VALUES = 14;

    /**
     * The newest format of the last release. A leader raises its tablet to it before it serves anything, so lower
     * formats occur only in the replay of old entries.
     */
    public static final int LOWEST_SERVED = 15;

    /** A send can name a former idempotency key, so that a link's key can name its source and its content. */
    public static final int FORMER_KEYS = 16;

    /** A restored cluster has {@link Downtimes}, {@link Epochs} and a pause. */
    public static final int HARMLESS_RESTORES = 16;

    /** New plans of a delivery send every value that can be misread under the error prefix. */
    public static final int STRICT_VALUES = 16;

    /** A skip says which first message of its group it may remove. */
    public static final int CHECKED_SKIPS = 16;

    /** The undo of a redrive also takes back messages that are still delayed. */
    public static final int UNDO_OF_DELAYED = 16;

    /** The run of a recurring schedule waits while its queue is full, instead of being skipped. */
    public static final int WAITING_RUNS = 16;

    /** Only the disk and the quota bound the waiting and the failed deliveries of an outside endpoint. */
    public static final int KEPT_DELIVERIES = 16;

    /** The rules refuse a filter beside another pipe that takes messages from the same queue. */
    public static final int FILTERS_ALONE = 16;

    /** After a reset, a pipe to a queue has new delivery cursors, so the queue takes earlier records again. */
    public static final int CURSORS_AFTER_RESETS = 16;

    /** A pipe splits a large record into several messages, each with a number of its own under the queue's cursor. */
    public static final int RECORDS_IN_PARTS = 16;

    /** An expired shard stays until the pipes of its stream have passed it, and so have counted what they missed. */
    public static final int SHARDS_WAIT_FOR_PIPES = 16;

    /** The shards of a stream can refuse puts for a time, so that its deletion takes no undelivered record along. */
    public static final int SEALED_SHARDS = 16;

    /** A publish can pass the limits of its topic and its account, as a dead letter does at a queue. */
    public static final int UNLIMITED_PUBLISHES = 16;

    /** A topic's archive keeps what a running replay has not delivered yet. */
    public static final int WHOLE_REPLAYS = 16;

    /** No member can run a release that has no TLS between nodes, so a node with access keys always demands it. */
    public static final int AUTHENTICATED_PEERS = 16;

    /** The signing keys of web hooks and handlers, and the secrets in URLs, are stored sealed. */
    public static final int SEALED_SECRETS = 16;

    /** A subscription remembers the targets that only their policies let it name. */
    public static final int TARGETS_BY_POLICY = 16;

    /** Pipes, schedules, moves and subscriptions have a {@link Creator}, and a run names its permitted schedules. */
    public static final int CREATORS = 16;

    /** Queues can relocate, and messages between queues keep their order when their destination does. */
    public static final int RELOCATIONS = 16;

    /** Among equally full tablets, the name of a new resource chooses one. */
    public static final int PLACEMENT_BY_NAME = 16;

    /** A delete can carry outputs for queues and topics. */
    public static final int OUTPUTS = 16;

    /** A moved message remembers the id that it had before its first move. */
    public static final int FIRST_IDS = 16;

    /** A publish can have an idempotency key. */
    public static final int PUBLISH_KEYS = 16;

    /** Only the disk and the quota bound the idempotency keys of a queue. */
    public static final int UNLIMITED_KEYS = 16;

    /** A queue can have a retry policy. */
    public static final int RETRY_POLICIES = 16;

    /** A consumer can reject a message, which becomes a dead letter at once. */
    public static final int REJECTED_MESSAGES = 16;

    /** A move can select any message of a queue by an expression, and can delete what it selects. */
    public static final int MOVES_BY_EXPRESSION = 16;

    /** A move takes the first message of any FIFO group, and a refused message returns to its position in its group. */
    public static final int FIFO_MOVES_BY_POSITION = 16;

    /** A queue can expire, and the creation of a queue that the catalog has does not bring its rows back. */
    public static final int QUEUE_EXPIRY = 16;

    /** Accounts count their shards, quotas cover pipes, shards and dedicated tablets, and a cluster has more pipes. */
    public static final int PIPE_AND_SHARD_QUOTAS = 16;

    /** The retry of a receive runs anew once a lease of its first attempt has ended. */
    public static final int RETRIES_AFTER_LEASES = 16;

    /** The newest version that this release supports. */
    public static final int NEWEST = 16;

    private Format() {}

    /** Throws {@link LaterFormatException} if this release does not support the version. */
    public static void requireKnown(int format) {
        if (format > NEWEST) {
            throw new LaterFormatException(
                    "format " + format + " is required, and this release understands formats up to " + NEWEST);
        }
    }
}
