package io.sluice.node.api.call;

/** Operations whose commands carry a request id. The number is part of the id, so it never changes. */
public enum ApiOperation {
    CREATE_QUEUE(1),
    DELETE_QUEUE(2),
    SET_QUEUE_ATTRIBUTES(3),
    SEND_MESSAGE(4),
    SEND_MESSAGE_BATCH(5),
    RECEIVE_MESSAGE(6),
    DELETE_MESSAGE(7),
    DELETE_MESSAGE_BATCH(8),
    CHANGE_MESSAGE_VISIBILITY(9),
    CHANGE_MESSAGE_VISIBILITY_BATCH(10),
    PURGE_QUEUE(11),
    /** All commands of a Consume stream. */
    CONSUME(12),
    ADD_TABLETS(13),
    SET_GROUP_POLICY(14),
    SKIP_MESSAGE_GROUP_HEAD(15),
    PARK_MESSAGE_GROUP(16),
    RESUME_MESSAGE_GROUP(17),
    RELEASE_MESSAGE_GROUP(18),
    SET_DELIVERY(19),
    TAG_QUEUE(20),
    UNTAG_QUEUE(21),
    ADD_PERMISSION(22),
    REMOVE_PERMISSION(23),
    START_MESSAGE_MOVE_TASK(24),
    CANCEL_MESSAGE_MOVE_TASK(25),
    SCHEDULE_MESSAGE(26),
    CANCEL_SCHEDULE(27),
    RESCHEDULE_MESSAGE(28),
    REDRIVE_DEAD_LETTERS(29),
    UNDO_REDRIVE(30),
    CREATE_ACCESS_KEY(31),
    CREATE_TOPIC(32),
    DELETE_TOPIC(33),
    SET_TOPIC_ATTRIBUTES(34),
    TAG_TOPIC(35),
    UNTAG_TOPIC(36),
    SUBSCRIBE(37),
    SET_SUBSCRIPTION_ATTRIBUTES(38),
    UNSUBSCRIBE(39),
    PUBLISH(40),
    PUBLISH_BATCH(41),
    CREATE_STREAM(42),
    DELETE_STREAM(43),
    INCREASE_RETENTION(44),
    DECREASE_RETENTION(45),
    TAG_STREAM(46),
    UNTAG_STREAM(47),
    PUT_RECORD(48),
    PUT_RECORDS(49),
    ADD_TOPIC_PERMISSION(50),
    REMOVE_TOPIC_PERMISSION(51),
    PUT_DATA_PROTECTION_POLICY(52),
    REDELIVER(53),
    RESHARD(54),
    CONFIGURE_STREAM(55),
    REGISTER_CONSUMER(56),
    DEREGISTER_CONSUMER(57),
    SUBSCRIBE_TO_SHARD(58),
    CONSUME_STREAM(59),
    RESET_CONSUMER_GROUP(60),
    DELETE_CONSUMER_GROUP(61),
    CREATE_PIPE(62),
    CREATE_TABLE(63),
    UPDATE_TABLE(64),
    DELETE_TABLE(65),
    WRITE_ITEMS(66),
    CREATE_ROLE(67),
    DELETE_ROLE(68),
    UPDATE_PIPE(69),
    SET_PIPE_PAUSED(70),
    CREATE_PIPE_RESOURCE(71),
    UPDATE_PIPE_RESOURCE(72),
    DELETE_PIPE_RESOURCE(73),
    PUT_SCHEMA(74),
    RESTORE_QUEUE_RECORDS(75),
    SET_QUOTA(76),

    /** Its action is that of a plain delete, so it needs a number. */
    DELETE_AND_SEND(77),

    /** Every further operation. They are told apart by their actions, and need no number of their own. */
    OTHER(127);

    /** The operation takes seven bits of a request id. */
    public static final int NUMBER_MAX = 127;

    private final int number;

    ApiOperation(int number) {
        this.number = number;
    }

    /** The operation's number, 1 to {@link #NUMBER_MAX}. */
    public int number() {
        return number;
    }
}
