package io.sluice.node.command.codec;

import com.google.protobuf.InvalidProtocolBufferException;
import io.sluice.node.command.Bytes;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.ConsumerReply;
import io.sluice.node.command.ItemReply;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamReply;
import io.sluice.node.command.TabletReply;
import io.sluice.node.command.TopicReply;
import io.sluice.node.model.LaterFormatException;
import io.sluice.record.v1.ReplyRecord;
import io.sluice.record.v1.TagsRecord;

/** Encodes replies that are stored with the state or sent between nodes. */
public final class ReplyCodec {

    private ReplyCodec() {}

    public static byte[] encode(Reply reply) {
        return toRecord(reply).toByteArray();
    }

    public static Reply decode(byte[] bytes) {
        try {
            return fromRecord(BytesCodec.parse(ReplyRecord.parser(), new Bytes(bytes)));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("unreadable reply", e);
        }
    }

    public static ReplyRecord toRecord(Reply reply) {
        return reply.match(ToRecord.INSTANCE);
    }

    public static Reply fromRecord(ReplyRecord record) {
        return switch (record.getReplyCase()) {
            case DONE -> Reply.Done.DONE;
            case REJECTED -> OutcomeCodec.fromRecord(record.getRejected());
            case TAGS -> new Reply.Tags(PairsCodec.fromRecords(record.getTags().getTagsList()));
            case PLACED, NAMES, CLUSTER, TABLETS_ADDED, MEMBERS, ID_MASKS, KEYS -> CatalogReplyCodec.fromRecord(record);
            case ACCEPTED, UNFINISHED, PARCELS -> TabletReplyCodec.fromRecord(record);
            case SENT_ONE,
                    SENT,
                    RECEIVED,
                    SETTLED,
                    QUEUE_DESCRIBED,
                    GRAVES,
                    PICK,
                    READINESS,
                    MOVE_STARTED,
                    MOVE_CANCELLED,
                    MOVES,
                    GROUP_CHANGED,
                    GROUPS,
                    DELIVERY_DESCRIBED,
                    SCHEDULED,
                    SCHEDULES,
                    RAN,
                    TRACED,
                    BROWSED -> QueueReplyCodec.fromRecord(record);
            case TOPIC -> TopicReplyCodec.fromRecord(record.getTopic());
            case CONSUMER -> ConsumerReplyCodec.fromRecord(record.getConsumer());
            case ITEM -> ItemReplyCodec.fromRecord(record.getItem());
            case STREAM -> StreamReplyCodec.fromRecord(record.getStream());
            case REPLY_NOT_SET -> throw new LaterFormatException("a reply is unknown here");
        };
    }

    private enum ToRecord implements Reply.Cases<ReplyRecord> {
        INSTANCE;

        @Override
        public ReplyRecord catalog(CatalogReply reply) {
            return CatalogReplyCodec.toRecord(reply);
        }

        @Override
        public ReplyRecord topic(TopicReply reply) {
            return ReplyRecord.newBuilder()
                    .setTopic(TopicReplyCodec.toRecord(reply))
                    .build();
        }

        @Override
        public ReplyRecord consumer(ConsumerReply reply) {
            return ReplyRecord.newBuilder()
                    .setConsumer(ConsumerReplyCodec.toRecord(reply))
                    .build();
        }

        @Override
        public ReplyRecord item(ItemReply reply) {
            return ReplyRecord.newBuilder()
                    .setItem(ItemReplyCodec.toRecord(reply))
                    .build();
        }

        @Override
        public ReplyRecord stream(StreamReply reply) {
            return ReplyRecord.newBuilder()
                    .setStream(StreamReplyCodec.toRecord(reply))
                    .build();
        }

        @Override
        public ReplyRecord tablet(TabletReply reply) {
            return TabletReplyCodec.toRecord(reply);
        }

        @Override
        public ReplyRecord queue(QueueReply reply) {
            return QueueReplyCodec.toRecord(reply);
        }

        @Override
        public ReplyRecord done(Reply.Done reply) {
            return OutcomeCodec.DONE;
        }

        @Override
        public ReplyRecord rejected(Reply.Rejected reply) {
            return OutcomeCodec.toRecord(reply);
        }

        @Override
        public ReplyRecord tags(Reply.Tags reply) {
            return ReplyRecord.newBuilder()
                    .setTags(TagsRecord.newBuilder().addAllTags(PairsCodec.toRecords(reply.tags())))
                    .build();
        }
    }
}
