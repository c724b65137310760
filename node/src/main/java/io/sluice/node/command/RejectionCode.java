package io.sluice.node.command;

/** Why a command or query was rejected. The number is stored with replies and must never change. */
public enum RejectionCode {
    /** The resource does not exist on this tablet or in the catalog. */
    RESOURCE_MISSING(1),
    /** A queue of this name exists with other attributes. */
    ATTRIBUTES_DIFFER(2),
    /** The name was deleted less than 60 seconds ago. */
    DELETED_RECENTLY(3),
    /** The last purge was less than 60 seconds ago. */
    PURGE_IN_PROGRESS(4),
    IN_FLIGHT_LIMIT(5),
    /** The message is larger than its queue allows. */
    MESSAGE_TOO_LONG(6),
    /** The message of the receipt no longer exists. */
    MESSAGE_GONE(7),
    /** The visibility timeout would end more than 12 hours after the receive. */
    HIDDEN_TOO_LONG(8),
    /** The queue does not support this value of an attribute. */
    ATTRIBUTE_INVALID(9),
    /** The cluster has reached its limit of tablets, resources or access keys. */
    TOO_MANY(10),
    /** The cluster is not formed, or no data tablet is ready for a new resource. */
    NOT_READY(11),
    /** FIFO: the lease of the receipt has ended. */
    RECEIPT_EXPIRED(31),
    /** FIFO: the message exists but is not in flight under this receipt. */
    NOT_IN_FLIGHT(32),
    /** FIFO: the message has no message group id. */
    GROUP_REQUIRED(33),
    /** FIFO: the message has no deduplication id, and the queue does not use content-based deduplication. */
    DEDUPLICATION_REQUIRED(34),
    /** Another move task of the queue is active. */
    MOVE_UNDER_WAY(51),
    /** No such move task is active. */
    MOVE_MISSING(52),
    /** A schedule with this id exists. */
    SCHEDULE_EXISTS(80),
    /** No schedule with this id exists. */
    SCHEDULE_MISSING(81),
    /** The queue has the maximum number of schedules. */
    SCHEDULES_FULL(82),
    /** The time of the schedule is too far in the future. */
    SCHEDULED_TOO_FAR(83),
    /** A strict operation failed because the message is no longer leased under the receipt. */
    LEASE_LOST(84),
    /** The operation requires a FIFO queue. */
    NOT_FIFO(60),
    /** The message group does not exist or has no message for the operation. */
    GROUP_MISSING(61),
    /** The queue has no dead-letter queue. */
    NO_DEAD_LETTERS(62),
    /** The account has the maximum number of active move tasks. */
    TOO_MANY_MOVES(53),
    /** The queue supports only the default priority. */
    NO_PRIORITIES(63),
    /** The queue has the maximum number of parked tenants. */
    TOO_MANY_PARKED(64),
    /** The queue would exceed its maximum number of tags. */
    TOO_MANY_TAGS(71),
    /** The current policy is not the expected one, because somebody else has changed it. */
    POLICY_CHANGED(72),
    /** The current policy already equals the replacement. */
    POLICY_UNCHANGED(73),
    /** The leader already runs its maximum number of browse queries. */
    BROWSE_BUSY(74),
    /** The leader cannot compile the filter expression. */
    EXPRESSION_INVALID(75),
    /** The idempotency key was already used with other content. */
    KEY_REUSED(90),
    /** The queue remembers the maximum number of idempotency keys. */
    KEYS_FULL(91),
    /** The message's own lifetime is longer than the queue's retention. */
    LIFETIME_TOO_LONG(92),
    /** No access key with this id exists. */
    ACCESS_KEY_MISSING(104),
    /** An access key with this id exists. */
    ACCESS_KEY_EXISTS(105),
    /** The topic has no such subscription. */
    SUBSCRIPTION_MISSING(120),
    /** The topic has the maximum number of subscriptions. */
    TOO_MANY_SUBSCRIPTIONS(121),
    /** The topic has the maximum number of filter policies. */
    TOO_MANY_FILTERS(122),
    /** Too many bytes of the topic wait for delivery. */
    BACKLOG_FULL(123),
    /** The resource exists with other tags. */
    TAGS_DIFFER(124),
    /** The resource exists already. */
    RESOURCE_EXISTS(125),
    /** An earlier change of the resource is not complete. */
    RESOURCE_BUSY(126),
    /** A replay needs an archive. */
    ARCHIVE_MISSING(127),
    TOO_MANY_REPLAYS(128),
    /** Another token has confirmed the subscription. */
    ALREADY_CONFIRMED(129),
    /** An entry is not as it was read. */
    ENTRY_CHANGED(130),
    /** The records were routed by another layout of shards than the tablet's. */
    LAYOUT_CHANGED(131),
    /** The detail has the index. */
    SHARD_MISSING(132),
    /** The detail has the index. */
    SHARD_CLOSED(133),
    /** The shards cannot be split, merged or scaled like this. */
    RESHARD_INVALID(134),
    TOO_MANY_SHARDS(135),
    RATE_EXCEEDED(136),
    /** Too many large records are arriving, or the pieces of this one have expired. */
    UPLOAD_REFUSED(137),
    CONSUMER_MISSING(138),
    /** This replica cannot read the records until it has repaired them. */
    RECORDS_DAMAGED(139),
    CONSUMER_GROUP_MISSING(140),
    CONSUMER_GROUP_EXISTS(141),
    /** It has members, or it is a pipe beside which a filter is refused. The detail is its name. */
    CONSUMER_GROUP_IN_USE(142),
    /** The detail names the limit. */
    LIMIT_REACHED(143),
    /** The shard has been assigned anew. */
    FENCED(144),
    /** The detail is their number. The catalog's leader adds them and repeats the command. */
    SPARE_TABLETS_NEEDED(145),
    /** The request id was used for a request with other content. */
    REQUEST_ID_REUSED(146),
    /** The request was executed, but its reply is no longer kept. */
    REQUEST_ID_EXPIRED(147),
    /** The tablet cannot remember another request id. */
    REQUEST_IDS_FULL(148),
    /** An earlier message of the same send and message group was rejected. */
    EARLIER_MESSAGE_FAILED(149),
    /** The stream has queues or channels. */
    STREAM_IN_USE(150),
    /** Queues and channels need an on-demand stream. */
    NOT_ON_DEMAND(151),
    /** The settings no longer have the expected version. */
    VERSION_CHANGED(152),
    /** The queue has reached a limit. The detail is the attribute and its value. */
    QUEUE_FULL(153),
    /** The account stores as many bytes as its quota allows. The detail says so in a sentence. */
    BYTES_QUOTA_REACHED(154),
    /** The account has as many resources as its quota allows. The detail says so in a sentence. */
    RESOURCES_QUOTA_REACHED(155),
    /** The queue that had this name has expired, and its subscriptions are being ended. */
    NAME_HELD(180),
    /** The queue was used, so the idle time that the leader has seen does not count. */
    QUEUE_USED(181),
    /** The account has as many pipes as its quota allows. The detail says so in a sentence. */
    PIPES_QUOTA_REACHED(182),
    /** The account would have more open shards than its quota allows. The detail says so in a sentence. */
    SHARDS_QUOTA_REACHED(183),
    /** A skip names a message that is not the first of its group. The detail is the group. */
    NOT_FIRST_OF_GROUP(160),
    /** A skip names no message, and the first of its group is not stuck. The detail is the group. */
    FIRST_OF_GROUP_NOT_STUCK(161),
    /** The queue is busy with its relocation. The router repeats the call. */
    RELOCATING(162),
    /** The queue has left this tablet. The detail is the number of the one that it went to; the router follows. */
    RELOCATED(163),
    /** The {@code edge} layer has refused an output. The detail is its own. */
    OUTPUT_REFUSED(164),
    /** Too many messages wait for the tablet of an output's target. The detail is that target's name. */
    OUTBOX_FULL(165);

    private final int number;

    RejectionCode(int number) {
        this.number = number;
    }

    public int number() {
        return number;
    }

    public static RejectionCode of(int number) {
        for (RejectionCode code : values()) {
            if (code.number == number) {
                return code;
            }
        }
        throw new IllegalArgumentException("no rejection code has the number " + number);
    }
}
