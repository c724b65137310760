package io.sluice.node.state;

/** All tables with their numbers on disk. The number of a retired table is never reused. */
public enum TableId {
    /** Term, index and log time of the last applied entry; one row. */
    APPLIED(1, false),
    /** Replies kept for retries, by log index. */
    REPLIES(2, true),
    /** Format version of the tablet if it is not the first; at most one row. */
    FORMAT(3, false),
    /** Hashes of the request ids whose replies were dropped, by the log index that dropped them. */
    EXECUTED_REQUESTS(4, true),
    /** Hashes of request ids that came with relocated queues, by number. */
    INHERITED_REQUESTS(5, true),
    /** The last relocation that the tablet took part in; at most one row. */
    TABLET_RELOCATION(6, false),
    /** Progress of the copy, while the tablet is the source of a relocation; at most one row. */
    RELOCATION_COPY(7, false),
    /** The queues that relocations have brought to the tablet or have taken away, by queue. */
    RESIDENCES(8, false),
    /** Index of the last entry of another tablet that has handed a queue over to this one, by that tablet. */
    HAND_OVERS(9, false),
    /** The ways that messages take from a queue to others, by both queues. */
    DEPARTURE_ROUTES(10, false),
    /** The running relocation of the cluster, or else the last one; at most one row. */
    RELOCATION(29, false),
    /** Cluster identity and id counters; one row. */
    CLUSTER(16, false),
    /** Nodes by id. */
    NODES(17, false),
    /** Tablets by number. */
    TABLETS(18, false),
    /** Resources by number. */
    RESOURCES(19, false),
    /** Resource numbers and name blocks, by name. */
    NAMES(20, false),
    /** Deleted resources whose rows may still exist, by number. */
    RETIRED(21, false),
    MEMBERS(22, false),
    ID_MASKS(23, false),
    PLACEMENT(24, false),
    ENCRYPTION_KEYS(25, false),
    ORIGIN(26, false),
    EPOCHS(170, false),
    RESTORE_PAUSE(171, false),
    ACCOUNTS(27, false),
    COUNTED_RESOURCES(28, false),
    /** Expired queues that may still have subscriptions, by name. */
    EXPIRED_QUEUES(180, false),
    /** Idle times of queues that expire, by queue. */
    QUEUE_IDLE_TIMES(181, false),
    /** The open shards that a stream adds to those of its account, by stream. */
    COUNTED_SHARDS(182, false),
    /** The first stream that may be missing there; one row. */
    COUNTED_STREAMS(183, false),
    /** Queue settings by queue. */
    QUEUE_SETTINGS(32, false),
    /** Queue counters and cursors, by queue. */
    QUEUE_STATES(33, false),
    /** Messages by queue and sequence. */
    QUEUE_MESSAGES(34, true),
    /** States of messages in standard queues, by queue and sequence. */
    QUEUE_HELD(35, false),
    /** Leased and delayed messages, by queue, due time and sequence. */
    QUEUE_DUE(36, false),
    // Number 37 is retired; it held returned messages by sequence.
    /** Sent times of ranges of sequences, by queue and first sequence. */
    QUEUE_SPANS(38, false),
    /** Additional counters of FIFO queues, by queue. */
    FIFO_STATES(48, false),
    /** Numbers of message groups by queue and name. */
    FIFO_NAMES(49, false),
    /** Message groups by queue and number. */
    FIFO_GROUPS(50, false),
    /** Messages of FIFO queues by queue and sequence. */
    FIFO_ENTRIES(51, false),
    /** Leased and returned messages of FIFO queues, by queue, group, state and sequence. */
    FIFO_LINES(52, false),
    /** Ready message groups, by queue and position. */
    FIFO_READY(53, false),
    /** Deduplication ids and receive attempts of FIFO queues, kept for five minutes, by queue and key. */
    FIFO_MEMORY(54, false),
    /** Keys of {@link #FIFO_MEMORY} in order of time, by queue and number. */
    FIFO_MEMORY_LOG(55, false),
    /** Parked message groups by queue and number. */
    FIFO_PARKED(56, false),
    /** First and next sequence of each outbox channel, by target tablet. */
    OUTBOX_LANES(64, false),
    /** Outbox messages, by target tablet and sequence. */
    OUTBOX(65, true),
    /** Progress of receiving outbox messages, by source tablet. */
    INBOX(66, false),
    /** Dead-letter target of a resource, by resource. */
    SOURCE_LINKS(67, false),
    /** Resources by the name of their dead-letter target, then by their own name. */
    SOURCES(68, false),
    /** Redrive policies, by queue. */
    QUEUE_REDRIVES(69, false),
    /** Message move tasks, by queue and number. */
    QUEUE_MOVES(70, false),
    /** Number of the running message move task, by queue. */
    QUEUE_RUNNING_MOVES(71, false),
    /** Messages that came from other queues, by queue, sent time and sequence. */
    QUEUE_ARRIVALS(72, false),
    /** Messages that are visible again, by queue and return number. */
    QUEUE_RETURNED(80, false),
    /** Name blocks after deletions, by number. */
    BLOCKS(81, false),
    /** Idempotency keys and the replies to their sends, by queue and key. */
    SEND_KEYS(89, false),
    /** Idempotency keys in order of expiry, by queue, time and number. */
    SEND_KEYS_DUE(90, false),
    /** Messages with their own TTL, by queue, expiry time and sequence. */
    QUEUE_LIFETIMES(91, false),
    /** Sizes of messages, by queue and the first of 64 sequences. */
    QUEUE_SIZES(92, false),
    /** Tenant counters of standard queues, by queue. */
    TENANT_STATES(82, false),
    /** Numbers of tenants by queue and name. */
    TENANT_NAMES(83, false),
    /** Tenants by queue and number. */
    TENANTS(84, false),
    /** Visible messages by queue, tenant with priority, and return number. */
    TENANT_BACKLOGS(85, false),
    /** Tenants with deliverable messages, by queue, scheduling class and position. */
    TENANT_TURNS(86, false),
    /** Message groups and tenants whose limits are checked again, by queue, time and number. */
    GROUP_WAKES(87, false),
    /** Parked tenants by queue and number. */
    TENANTS_PARKED(88, false),
    /** Schedule counters, by queue. */
    SCHEDULE_STATES(96, false),
    /** Schedules by queue and id. */
    SCHEDULES(97, false),
    /** Messages that schedules send, by queue and schedule number. */
    SCHEDULED_MESSAGES(98, true),
    /** Schedule ids, by queue, due time and number. */
    SCHEDULES_DUE(99, false),
    /** Range of the trace events that are kept, by queue. */
    TRACE_STATES(100, false),
    /** Trace events, by queue, message sequence and event number. */
    TRACES(101, false),
    /** Trace events in order of time, by queue and event number. */
    TRACE_LOG(102, false),
    /** Sequences of messages that came from other queues, by queue and message identity. */
    TRACE_ARRIVALS(103, false),
    /** Access keys by id. */
    ACCESS_KEYS(104, false),
    /** Active message move tasks, by the name of their source. */
    ACTIVE_MOVES(106, false),
    JOURNALS(107, false),
    JOURNAL_BATCHES(108, true),
    JOURNAL_CURSORS(109, false),
    TOPICS(128, false),
    TOPIC_STATES(129, false),
    SUBSCRIPTIONS(130, false),
    FORMER_SUBSCRIPTIONS(131, false),
    SUBSCRIBED_ENDPOINTS(132, false),
    TOPIC_DEDUPLICATION(133, false),
    TOPIC_DEDUPLICATION_LOG(134, false),
    UNCONFIRMED_SUBSCRIPTIONS(135, false),
    REPLAYS(136, false),
    BACKLOGS(137, false),
    OUTBOUND_MESSAGES(138, true),
    WAITING_DELIVERIES(139, false),
    FAILED_DELIVERIES(140, false),
    DELIVERY_ATTEMPTS(141, false),
    ACCOUNT_ENTRIES(142, false),
    SHARED_PAYLOADS(146, true),
    PAYLOAD_USES(147, false),
    PAYLOAD_REFERENCES(148, false),
    BACKLOG_CLEANUPS(149, false),
    DELIVERY_PROGRESS(151, false),
    STREAMS(112, false),
    SHARDS(113, false),
    HOSTED_SHARDS(114, false),
    /** In segment files. */
    SHARD_PAYLOADS(115, false),
    SHARD_STATES(116, false),
    STREAM_CONSUMERS(117, false),
    RECORD_PIECES(118, true),
    CONSUMER_GROUPS(119, false),
    SHARD_LEASES(120, false),
    PIPES(121, false),
    PIPE_RESOURCES(122, false),
    SCHEMAS(123, false),
    TIERED_SHARDS(160, false),
    TIER_BLOCKS(161, false),
    TIER_GARBAGE(162, false),
    ARCHIVED_SHARDS(163, false),
    ARCHIVED_JOURNALS(164, false),
    ARCHIVED_JOURNALS_BY_AGE(165, false),

    ITEM_TABLES(144, false),
    ITEMS(145, false),
    ITEM_TABLE_SETTINGS(150, false);

    private final int number;
    private final boolean packed;

    TableId(int number, boolean packed) {
        this.number = number;
        this.packed = packed;
    }

    /** Number on disk, 1 to 255. */
    public int number() {
        return number;
    }

    /**
     * Whether rows hold user payloads or kept replies. The disk stores many neighbouring rows of such a table in one
     * value, so that compaction does not copy them. Keys of these tables end with an eight-byte number that usually
     * increases by one.
     */
    public boolean isPacked() {
        return packed;
    }

    /** Whether its rows may be large. */
    public boolean hasPayloads() {
        return packed || this == SHARD_PAYLOADS;
    }
}
