package io.sluice.node.model;

/**
 * Format versions of a tablet's log and rows. Each replica applies an entry by the rules of the version in force at
 * that entry, so a rule that writes other rows than a released version did must check {@link Moment#format()}. A
 * command that earlier versions do not know returns its minimum version from {@code Command.formatMin()}.
 */
public final class Format {
    /** The first release. Every new tablet starts with it. */
    public static final int FIRST = 1;

    public static final int SECOND = 2;

    /** Adds journals, topics and streams. */
    public static final int THIRD = 3;

    /** Adds consumer groups, pipes, item tables, packed puts, and receives of more than 100 messages. */
    public static final int FOURTH = 4;

    /** The reply to any receive may omit payloads. The log and the rows are those of the fourth. */
    public static final int FIFTH = 5;

    /**
     * Message ids differ between clusters. Outside endpoints share their payloads, and failed deliveries expire. Shards
     * are released in batches, and pipes unpack aggregated records.
     */
    public static final int SIXTH = 6;

    /**
     * Item tables have settings, range keys and all expressions. Any receipt deletes a message of a standard queue.
     * Access keys can have a chosen id. Policies of archives and replays keep their text.
     */
    public static final int SEVENTH = 7;

    /**
     * Data tablets are placed on some of the nodes, and resources can own tablets. Payloads may be encrypted, records
     * tiered, and closed shards archived.
     */
    public static final int EIGHTH = 8;

    /** Adds the three features below. */
    public static final int NINTH = 9;

    /** The catalog knows which tablets have no leader, and puts new resources elsewhere. */
    public static final int UNAVAILABLE_TABLETS = NINTH;

    /** A lost tablet can begin again empty, in a new {@link Generation}. */
    public static final int ABANDONED_TABLETS = NINTH;

    /** A dead member loses its vote on the catalog until it returns. */
    public static final int SUSPENDED_MEMBERS = NINTH;

    /** Adds the features below. */
    public static final int TENTH = 10;

    /** A request id is bound to its content, and is remembered after its reply. */
    public static final int CHECKED_REQUEST_IDS = TENTH;

    /** A message that cannot be decrypted parks its message group, or fails its replay. */
    public static final int UNREADABLE_MESSAGES = TENTH;

    /** The blocks of the tier name their keys, and can be listed, moved to other objects, and uploaded again. */
    public static final int CHECKED_TIER = TENTH;

    /** Tablets tell which keys their rows need. Secrets of access keys and responses of endpoints are encrypted. */
    public static final int KEY_USAGE = TENTH;

    /**
     * A subscription keeps its endpoint's region and its RedrivePolicy as written, a moved FIFO message its first id,
     * and a stream the time at which it got a KMS key.
     */
    public static final int VALUES_AS_ON_AWS = TENTH;

    /** Every node accepts batches of {@link Limits#BATCH_ENTRIES_MAX} over gRPC. */
    public static final int LARGE_BATCHES = TENTH;

    /** A message that no handler saw can return to its queue without using up an attempt. */
    public static final int UNSEEN_MESSAGES = TENTH;

    /** A send can reject the messages that follow a rejected one of their message group. */
    public static final int STOPPED_GROUPS = TENTH;

    /** The table of access keys also holds roles. */
    public static final int ROLES = TENTH;

    /** Queues have the attribute {@code Extensions}. */
    public static final int QUEUE_EXTENSIONS = TENTH;

    /** Pipes can call handlers, read queues, and be changed and paused. */
    public static final int HANDLER_PIPES = TENTH;

    /** Delivery streams, channels and queues on streams, with their kinds, plans and schemas. */
    public static final int PIPE_RESOURCES = TENTH;

    /** Adds the feature below. */
    public static final int ELEVENTH = 11;

    /** The commands of an entry share one budget for overdue work, and the rest waits for later entries. */
    public static final int BOUNDED_ENTRIES = ELEVENTH;

    /** Adds the feature below. */
    public static final int TWELFTH = 12;

    /** Queues count their bytes and can be limited, accounts have quotas, and topics record who is behind. */
    public static final int QUOTAS = TWELFTH;

    /** Adds the features below. */
    public static final int THIRTEENTH = 13;

    /** A visibility timeout that a handler sets outlasts its pipe's, and an unseen message can stay hidden. */
    public static final int HANDLER_TIMEOUTS = THIRTEENTH;

    /** The lifetime of a delayed message begins when it is due. */
    public static final int LIFETIME_AFTER_DELAY = THIRTEENTH;

    /** A pipe is paused when the same step has ended two nodes. */
    public static final int ENDED_STEPS = THIRTEENTH;

    /** The signing key of a pipe can be replaced. */
    public static final int REPLACED_SECRETS = THIRTEENTH;

    /** Adds the feature below. */
    public static final int FOURTEENTH = 14;

    /** A delivery's plan names the rules by which its records are read, and new ones read every value exactly. */
    public static final int EXACT_VALUES = FOURTEENTH;

    /** Adds the features below. */
    public static final int FIFTEENTH = 15;

    /** A pipe can pull from a remote queue, or push to one. */
    public static final int LINKS = FIFTEENTH;

    /** The pipe of a queue can have a filter. */
    public static final int QUEUE_FILTERS = FIFTEENTH;

    /** Adds the features below. */
    public static final int SIXTEENTH = 16;

    /** A send can name a former idempotency key, so that a link's key can name its source and its content. */
    public static final int FORMER_KEYS = SIXTEENTH;

    /** A restored cluster has {@link Downtimes}, {@link Epochs} and a pause. */
    public static final int HARMLESS_RESTORES = SIXTEENTH;

    /** New plans of a delivery send every value that can be misread under the error prefix. */
    public static final int STRICT_VALUES = SIXTEENTH;

    /** A skip says which first message of its group it may remove. */
    public static final int CHECKED_SKIPS = SIXTEENTH;

    /** The undo of a redrive also takes back messages that are still delayed. */
    public static final int UNDO_OF_DELAYED = SIXTEENTH;

    /** The run of a recurring schedule waits while its queue is full, instead of being skipped. */
    public static final int WAITING_RUNS = SIXTEENTH;

    /** Only the disk and the quota bound the waiting and the failed deliveries of an outside endpoint. */
    public static final int KEPT_DELIVERIES = SIXTEENTH;

    /** The rules refuse a filter beside another pipe that takes messages from the same queue. */
    public static final int FILTERS_ALONE = SIXTEENTH;

    /** After a reset, a pipe to a queue has new delivery cursors, so the queue takes earlier records again. */
    public static final int CURSORS_AFTER_RESETS = SIXTEENTH;

    /** A pipe splits a large record into several messages, each with a number of its own under the queue's cursor. */
    public static final int RECORDS_IN_PARTS = SIXTEENTH;

    /** An expired shard stays until the pipes of its stream have passed it, and so have counted what they missed. */
    public static final int SHARDS_WAIT_FOR_PIPES = SIXTEENTH;

    /** The shards of a stream can refuse puts for a time, so that its deletion takes no undelivered record along. */
    public static final int SEALED_SHARDS = SIXTEENTH;

    /** A publish can pass the limits of its topic and its account, as a dead letter does at a queue. */
    public static final int UNLIMITED_PUBLISHES = SIXTEENTH;

    /** A topic's archive keeps what a running replay has not delivered yet. */
    public static final int WHOLE_REPLAYS = SIXTEENTH;

    /** No member can run a release that has no TLS between nodes, so a node with access keys always demands it. */
    public static final int AUTHENTICATED_PEERS = SIXTEENTH;

    /** The signing keys of web hooks and handlers, and the secrets in URLs, are stored sealed. */
    public static final int SEALED_SECRETS = SIXTEENTH;

    /** A subscription remembers the targets that only their policies let it name. */
    public static final int TARGETS_BY_POLICY = SIXTEENTH;

    /** Pipes, schedules, moves and subscriptions have a {@link Creator}, and a run names its permitted schedules. */
    public static final int CREATORS = SIXTEENTH;

    /** The newest version that this release supports. */
    public static final int NEWEST = SIXTEENTH;

    private Format() {}

    /** Throws {@link LaterFormatException} if this release does not support the version. */
    public static void requireKnown(int format) {
        if (format > NEWEST) {
            throw new LaterFormatException(
                    "format " + format + " is required, and this release understands formats up to " + NEWEST);
        }
    }
}
