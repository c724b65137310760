package io.sluice.node.model;

/** Limits that are part of the replicated rules. All replicas must agree on them, so none is configurable. */
public final class Limits {
    /** Bytes of the items or messages that a node combines into one command. */
    public static final int COMBINED_BYTES_MAX = 900 * 1024;

    /** Encoded size of one command: a batch of messages of 1 MiB in total, plus overhead. */
    public static final int COMMAND_BYTES_MAX = (1 << 20) + 256 * 1024;

    /** How long a reply is kept for retries of its request, in log time. */
    public static final long REPLY_KEPT_MILLIS = 120_000;

    /** Replies that a tablet keeps. Above this, the oldest are dropped first. */
    public static final int REPLIES_KEPT_MAX = 250_000;

    /** Tablets per cluster, including the catalog. */
    public static final int TABLETS_MAX = 64;

    /** Resources per cluster, over all accounts and kinds. */
    public static final int RESOURCES_MAX = 1_000_000;

    /** How long the name of a deleted resource cannot be reused (AWS: 60 seconds). */
    public static final long NAME_BLOCKED_MILLIS = 60_000;

    /** Messages or receipts in one batch over gRPC (AWS: 10). */
    public static final int BATCH_ENTRIES_MAX = 100;

    /** Payload in bytes after which a reply omits further leased messages. Ten messages, a call's most, always fit. */
    public static final int RECEIVED_BYTES_MAX = 12 << 20;

    /** Longest visibility timeout, counted from the receive (AWS: 12 hours). */
    public static final long VISIBILITY_MILLIS_MAX = 43_200_000;

    /** Minimum time between two purges of a queue (AWS: 60 seconds). */
    public static final long PURGE_INTERVAL_MILLIS = 60_000;

    /** Messages in flight per queue, unless the queue sets a lower limit (AWS: about 120,000). */
    public static final int IN_FLIGHT_MAX = 120_000;

    /** Queue attribute that lowers {@link #IN_FLIGHT_MAX}. */
    public static final String IN_FLIGHT_ATTRIBUTE = "InFlightLimit";

    /** Overdue items of one kind that a command processes at most, and that a query counts ahead of the commands. */
    public static final int SETTLED_PER_ENTRY_MAX = 1_000;

    /** Message groups that one listing may scan. Bounds the time of a query. */
    public static final int GROUPS_LOOKED_AT_MAX = 1_000;

    public static final int GROUPS_PAGE_MAX = 100;

    /** How long a FIFO queue remembers deduplication ids and receive attempt ids (AWS: 5 minutes). */
    public static final long FIFO_MEMORY_MILLIS = 300_000;

    /** How late a FIFO queue may forget these ids, so that it removes many at once. */
    public static final long FIFO_FORGET_LATE_MILLIS = 10_000;

    /** How many messages of one group count as available in a FIFO queue: those that one receive can return. */
    public static final int FIFO_OFFER_MAX = 10;

    /** Messages sent within this span expire together, so a message may expire this much late. */
    public static final long EXPIRY_SPAN_MILLIS = 1_000;

    /** Tags per queue (AWS: 50). */
    public static final int TAGS_MAX = 50;

    /** Expired name blocks that one command may remove. Bounds the time to apply a command. */
    public static final int UNBLOCKED_PER_TURN_MAX = 1_000;

    /** Entries per page of a listing (AWS: 1000). */
    public static final int PAGE_MAX = 1_000;

    /** Messages that one command may move to other queues. Bounds the time to apply a command. */
    public static final int MOVED_PER_ENTRY_MAX = 100;

    /** Payload in bytes after which a command moves no further message to other queues. */
    public static final int MOVED_BYTES_PER_ENTRY_MAX = 1 << 20;

    /** Outbox messages in one command between tablets, or ten times as many outputs. */
    public static final int OUTBOX_BATCH_MAX = 100;

    /** Payload in bytes of the outbox messages in one command. A single message may be larger. */
    public static final int OUTBOX_BATCH_BYTES_MAX = 512 * 1024;

    /** Highest {@code maxReceiveCount} of a redrive policy (AWS: 1000). */
    public static final int RECEIVES_MAX = 1_000;

    /** Move tasks remembered per queue (AWS: 10). */
    public static final int MOVES_KEPT_MAX = 10;

    /** Highest rate of a move task in messages per second (AWS: 500), and the rate if none is requested. */
    public static final int MOVES_PER_SECOND_MAX = 500;

    /** Active move tasks per account (AWS: 100). */
    public static final int MOVES_ACTIVE_MAX = 100;

    /** How long a reserved move task counts as active if its tablet does not report that it started. */
    public static final long MOVE_RESERVED_MILLIS = 60_000;

    /** Longest duration of a move task (AWS: 36 hours). */
    public static final long MOVE_MILLIS_MAX = 36 * 3_600_000L;

    /**
     * How long messages stay in their queue after its dead-letter queue was found deleted, before the next attempt to
     * find a queue of the same name.
     */
    public static final long REPLACEMENT_RETRY_MILLIS = 1_000;

    /** Outputs of one deleted message. */
    public static final int OUTPUTS_MAX = 10;

    /**
     * Outbox messages waiting for one tablet at which move tasks pause and outputs are throttled. Dead letters do not
     * pause, because they have already been received.
     */
    public static final int OUTBOX_CHANNEL_MAX = 10_000;

    /** Schedules per queue. */
    public static final int SCHEDULES_MAX = 10_000_000;

    /** How far in the future a schedule may send: 100 years. */
    public static final long SCHEDULE_AHEAD_MILLIS_MAX = 36_525L * 86_400_000;

    public static final int SCHEDULE_ID_CHARS_MAX = 80;

    /** Shortest interval of a schedule with a fixed rate. */
    public static final long SCHEDULE_RATE_MILLIS_MIN = 1_000;

    /** A run of a recurring schedule counts as missed if it is later than this. */
    public static final long MISSED_AFTER_MILLIS = 60_000;

    /** Access keys per cluster. */
    public static final int ACCESS_KEYS_MAX = 10_000;

    /** Roles in a cluster. They also count as access keys. */
    public static final int ROLES_MAX = 1_000;

    /** Due runs of schedules that one command may process. Bounds the time to apply a command. */
    public static final int SCHEDULED_PER_TURN_MAX = 500;

    /** Payload in bytes after which a command sends no further scheduled message. */
    public static final int SCHEDULED_BYTES_PER_TURN_MAX = 1 << 20;

    /** Events in the trace of one message. Later events are left out. */
    public static final int TRACED_EVENTS_MAX = 1_000;

    /** Messages that a browse scans before it checks again whether it may continue. */
    public static final int BROWSE_STEP = 256;

    /** Messages in one browse reply. */
    public static final int BROWSED_MAX = 1_000;

    /** Payload of one browse reply in bytes. A single message may be larger. */
    public static final int BROWSED_BYTES_MAX = 2 << 20;

    /** Messages that one browse may scan. */
    public static final int BROWSE_SCANNED_MAX = 100_000;

    /** Highest number of messages in a delivery rate. */
    public static final int RATE_MESSAGES_MAX = 1_000_000;

    /** Longest period of a delivery rate in seconds: one day. */
    public static final int RATE_SECONDS_MAX = 86_400;

    /**
     * Messages that one step of a selective move may try. This is more than it may move, because some can be in flight.
     */
    public static final int PICKED_PER_STEP_MAX = 1_000;

    /** How long a selective move waits before its next pass over the messages that it had to skip. */
    public static final long PASS_MILLIS = 10_000;

    /** How long a selective move continues without moving a message. Then it ends and reports what it left. */
    public static final long PASSES_MILLIS_MAX = 10 * 60_000;

    /** How long a selective move waits while the outbox channel to another tablet is full. */
    public static final long OUTBOX_CHANNEL_RETRY_MILLIS = 1_000;

    /** Message groups with skipped messages that a selective move remembers during one pass. */
    public static final int PASSED_GROUPS_MAX = 100;

    /** Sources that a move without a destination remembers. With more of them it is slower. */
    public static final int MOVE_SOURCES_MAX = 1_000;

    /** Names of destination queues remembered per selective move, so that it can be undone. */
    public static final int PICK_TARGETS_MAX = 100;

    /** Combinations of reason and source queue in one count of dead letters. */
    public static final int DEAD_LETTER_COUNTS_MAX = 1_000;

    /** Message ids that one redrive may list. The same limit holds for its reasons and for its source queues. */
    public static final int SELECTED_MAX = 1_000;

    /** Failed receives kept per message. The newest are kept. */
    public static final int ATTEMPTS_KEPT_MAX = 10;

    public static final long KEY_WINDOW_MILLIS_MAX = 7 * 86_400_000L;

    /** Before {@link Format#UNLIMITED_KEYS}, the idempotency keys that a queue remembers. */
    public static final int KEYS_MAX = 10_000_000;

    /** An idempotency key counts as so many bytes of its account, because its rows take about as many. */
    public static final int KEY_COUNTED_BYTES = 128;

    /** How late a queue may forget an idempotency key, so that it removes many at once. */
    public static final long KEY_FORGET_LATE_MILLIS = 10_000;

    /**
     * Expired idempotency keys that one send may remove. This is more than a send can add, so that they do not
     * accumulate.
     */
    public static final int KEYS_FORGOTTEN_PER_SEND_MAX = 200;
    /** Priority of a message that was sent without one (JMS: 4). */
    public static final int PRIORITY_DEFAULT = 4;

    /** Highest message priority (JMS: 9). The lowest is 0. */
    public static final int PRIORITY_MAX = 9;

    /** Parked tenants per standard queue. Limited because a parked tenant is remembered even without messages. */
    public static final int TENANTS_PARKED_MAX = 10_000;

    /** Bytes of a journal that one query reads, unless a single batch is larger. Entries wait meanwhile. */
    public static final int JOURNAL_READ_BYTES_MAX = 512 * 1024;

    /** Batches that one command removes from a journal. */
    public static final int TRIMMED_BATCHES_MAX = 1_000;

    /** Bytes after which a command removes no further batch from a journal. */
    public static final int TRIMMED_BYTES_MAX = 4 << 20;

    /** Messages of a topic that are delivered in one round. One command can trim as many. */
    public static final int DELIVERY_ROUND_MAX = TRIMMED_BATCHES_MAX;

    /** Bytes of such a round; with what delivery adds to each message, they still fit one command. */
    public static final int DELIVERY_ROUND_BYTES_MAX = 800 * 1024;

    /** Messages that a replay reads at once. When no more are left, it knows its end. */
    public static final int REPLAY_ROUND_MAX = 500;

    /** Undelivered bytes of a topic above which publishers are throttled. */
    public static final long TOPIC_BACKLOG_BYTES_MAX = 256L << 20;

    /** The highest limit of a queue or an account. */
    public static final long QUOTA_MAX = 1_000_000_000_000_000L;

    /** A message counts as at least so many bytes, because its rows take about as many. */
    public static final int MESSAGE_COUNTED_BYTES_MIN = 128;

    /** Subscriptions of one topic. */
    public static final int SUBSCRIPTIONS_MAX = 10_000;

    /** Filter policies of one topic, as on AWS. */
    public static final int FILTER_POLICIES_MAX = 200;

    /** How long a subscription waits for its confirmation, and a token is valid (AWS). */
    public static final long CONFIRMATION_MILLIS = 48 * 3_600_000L;

    /** Replays of one topic at a time. */
    public static final int REPLAYS_MAX = 100;

    /**
     * Requests to confirm that wait for one outside endpoint; each counts 1 KiB. Before {@link Format#KEPT_DELIVERIES},
     * also its messages.
     */
    public static final long OUTBOUND_BYTES_MAX = 256L << 20;

    /** Before {@link Format#KEPT_DELIVERIES}, the failed deliveries that a subscription keeps; the oldest go first. */
    public static final long FAILED_BYTES_MAX = 64L << 20;

    /** How long a failed delivery is kept at least: as long as a queue can keep a dead letter. */
    public static final long FAILED_KEPT_MILLIS = 14 * 86_400_000L;

    /** Attempts that a subscription lists. */
    public static final int LISTED_ATTEMPTS_MAX = 1_000;

    /** Shards of one stream. */
    public static final int SHARDS_MAX = 1_000;

    /** Shortest retention period of a stream, and that of a new one. */
    public static final int RETENTION_HOURS_MIN = 24;

    /** Longest retention period of a stream. */
    public static final int RETENTION_HOURS_MAX = 8_760;

    /** The retention period that stands for no limit. */
    public static final int RETENTION_HOURS_UNLIMITED = Integer.MAX_VALUE;

    /** Open shards of a stream, and closed ones whose records have not expired. */
    public static final int SHARDS_KEPT_MAX = 10_000;

    /** Registered consumers of a stream. */
    public static final int CONSUMERS_MAX = 20;

    /** What Kinesis lets a shard take each second. */
    public static final int SHARD_BYTES_PER_SECOND = 1 << 20;

    public static final int SHARD_RECORDS_PER_SECOND = 1_000;

    /** Consumer groups of a stream, with those of its pipes. */
    public static final int CONSUMER_GROUPS_MAX = 2_000;

    /** Members of a consumer group. */
    public static final int GROUP_MEMBERS_MAX = 1_000;

    /** Pipes of a cluster. So many idle ones take up to a third of a core of each node. */
    public static final int PIPES_MAX = 1_000;

    /** Those of a cluster before {@link Format#PIPE_AND_SHARD_QUOTAS}. */
    public static final int FORMER_PIPES_MAX = 200;

    /** For so long no new queue gets the name of an expired one, unless its subscriptions have ended. */
    public static final long EXPIRED_NAME_HELD_MILLIS = 10_000;

    /** Versions of a delivery's settings that open plans may need at a time, with the current one. */
    public static final int SETTINGS_VERSIONS_MAX = 16;

    /** Of an account. */
    public static final int SCHEMAS_MAX = 200;

    /** Item tables of an account. */
    public static final int ITEM_TABLES_MAX = 1_000;

    /** Indexes of an item table. */
    public static final int ITEM_INDEXES_MAX = 20;

    /** Items of a table. */
    public static final int ITEMS_MAX = 10_000;

    /** Names and values of an item, as they are stored. */
    public static final int ITEM_BYTES_MAX = 64 * 1024;

    private Limits() {}
}
