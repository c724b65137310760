package io.sluice.node.sim;

import com.google.protobuf.InvalidProtocolBufferException;
import io.sluice.node.api.message.Payloads;
import io.sluice.node.command.Command;
import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.Entry;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.TabletReply;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.command.TopicQuery;
import io.sluice.node.command.TopicReply;
import io.sluice.node.machine.part.DeliveryCursors;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.DeliveryBatch;
import io.sluice.node.model.DeliveryItem;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.stream.LeaseState;
import io.sluice.node.model.stream.ShardBatch;
import io.sluice.node.model.stream.ShardLease;
import io.sluice.node.model.stream.ShardPlacement;
import io.sluice.node.model.topic.AttemptReport;
import io.sluice.node.model.topic.DeliveryProgress;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.queue.QueueTables;
import io.sluice.node.state.stream.StreamTables;
import io.sluice.node.state.topic.TopicTables;
import io.sluice.record.v1.NotificationRecord;
import io.sluice.record.v1.StoredRecord;
import io.sluice.record.v1.StoredRecords;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Planted bugs of topics and streams, each with the rule that must catch it. */
enum JournalMutation implements Mistake {
    RETRIES_AT_ONCE(Rule.T3_RETRIES) {
        @Override
        public Command command(Command command, Tx tx) {
            return command instanceof TopicCommand.ReportAttempts made
                    ? new TopicCommand.ReportAttempts(
                            made.topic(),
                            made.reports().stream()
                                    .map(one -> new AttemptReport(
                                            one.subscription(),
                                            one.number(),
                                            one.dueMillis(),
                                            one.dueMillis(),
                                            one.attempt()))
                                    .toList())
                    : command;
        }
    },

    WAITS_FOR_THE_FIRST_ENDPOINT(Rule.T5_ISOLATION) {
        @Override
        public Reply answer(Query query, Reply reply, View view) {
            return reply instanceof TopicReply.DueDeliveries due
                            && due.subscription().id() != 1
                            && view.get(TopicTables.BACKLOGS, new Keys.InResource(new ResourceId(1), 1))
                                    .filter(row -> row.waiting() > 0)
                                    .isPresent()
                    ? new TopicReply.DueDeliveries(due.subscription(), due.topic(), List.of(), List.of(), 0)
                    : reply;
        }
    },

    REPLAYS_FROM_THE_SECOND(Rule.T6_REPLAY) {
        @Override
        public Reply answer(Query query, Reply reply, View view) {
            return query instanceof TopicQuery.Archived
                            && reply instanceof TopicReply.Undelivered read
                            && read.messages().size() > 1
                    ? new TopicReply.Undelivered(
                            read.revision(), read.messages().stream().skip(1).toList(), List.of(), 0, false)
                    : reply;
        }
    },

    CHANGES_WHAT_IS_SIGNED(Rule.T7_SIGNATURES) {
        @Override
        public Command command(Command command, Tx tx) {
            Bytes otherTime =
                    Payloads.suffix(NotificationRecord.newBuilder().setMillis(1).build());
            return command instanceof TopicCommand.Enqueue given
                    ? new TopicCommand.Enqueue(
                            given.topic(),
                            given.replay(),
                            new DeliveryBatch(
                                    given.topic(),
                                    given.batch().items().stream()
                                            .map(item -> new DeliveryItem(
                                                    item.number(),
                                                    item.payload().concat(otherTime),
                                                    ""))
                                            .toList(),
                                    given.batch().targets()))
                    : command;
        }
    },

    FORGETS_CURSORS(Rule.T1_COMPLETENESS) {
        @Override
        public void after(Tx tx) {
            DeliveryCursors.drop(tx, new ResourceId(2));
        }
    },
    ADVANCES_TOO_FAR(Rule.T1_COMPLETENESS) {
        @Override
        public Command command(Command command, Tx tx) {
            return command instanceof TopicCommand.Advance advance
                    ? new TopicCommand.Advance(advance.topic(), advance.next() + 1)
                    : command;
        }
    },
    HIDES_THAT_A_QUEUE_IS_FULL(Rule.T1_COMPLETENESS) {
        @Override
        public Reply filled(Reply reply) {
            return reply instanceof TabletReply.Accepted accepted
                    ? new TabletReply.Accepted(accepted.refused())
                    : reply;
        }
    },
    FORGETS_WHO_IS_BEHIND(Rule.T1_COMPLETENESS) {
        @Override
        public Command command(Command command, Tx tx) {
            return command instanceof TopicCommand.Advance advance
                    ? new TopicCommand.Advance(
                            advance.topic(),
                            advance.next(),
                            advance.progress().map(progress -> new DeliveryProgress(progress.next(), List.of())))
                    : command;
        }
    },
    IGNORES_FILTERS(Rule.T2_SOUNDNESS) {
        @Override
        public Command command(Command command, Tx tx) {
            return command instanceof TopicCommand.ConfigureSubscription ? new TabletCommand.NoOp() : command;
        }
    },
    FORGETS_DEDUPLICATION_IDS(Rule.T4_FIFO) {
        @Override
        public void after(Tx tx) {
            tx.deleteRange(
                    TopicTables.DEDUPLICATION,
                    new Keys.TextIn(new ResourceId(1), ""),
                    new Keys.TextIn(new ResourceId(2), ""));
        }
    },
    DELIVERS_BACKWARDS(Rule.T4_FIFO) {
        @Override
        public void after(Tx tx) {
            Keys.InResource first = new Keys.InResource(new ResourceId(2), 1);
            Keys.InResource second = new Keys.InResource(new ResourceId(2), 2);
            tx.get(QueueTables.MESSAGES, second).ifPresent(row -> {
                tx.put(
                        QueueTables.MESSAGES,
                        second,
                        tx.get(QueueTables.MESSAGES, first).orElseThrow());
                tx.put(QueueTables.MESSAGES, first, row);
            });
        }
    },
    APPLIES_RETRIES(Rule.S1_DURABILITY) {
        @Override
        public Entry entry(Entry entry, Tx tx) {
            return new Entry(
                    entry.stampMillis(),
                    entry.items().stream()
                            .map(item -> item.command() instanceof StreamCommand.Put
                                    ? new Entry.Item(RequestId.NONE, item.command())
                                    : item)
                            .toList());
        }
    },
    REUSES_NUMBERS(Rule.S2_SHARD_ORDER) {
        @Override
        public Reply filled(Reply reply) {
            return reply instanceof StreamReply.Appended appended
                    ? new StreamReply.Appended(
                            Collections.nCopies(appended.numbers().size(), 1L))
                    : reply;
        }
    },
    REVERSES_BATCHES(Rule.S5_BATCH_ORDER) {
        @Override
        public Command command(Command command, Tx tx) {
            return command instanceof StreamCommand.Put put
                    ? new StreamCommand.Put(
                            put.stream(),
                            put.batches().stream()
                                    .map(JournalMutation::reversed)
                                    .toList(),
                            put.layout(),
                            put.limit(),
                            put.upload())
                    : command;
        }
    },
    SEEKS_TOO_FAR(Rule.S6_ITERATORS) {
        @Override
        public Reply answer(Query query, Reply reply, View view) {
            return query instanceof StreamQuery.Seek seek
                            && seek.millis() > 0
                            && reply instanceof StreamReply.Position found
                    ? new StreamReply.Position(found.number() + 1, found.nowMillis())
                    : reply;
        }
    },
    LEAVES_A_GAP(Rule.S3_COVERAGE) {
        @Override
        public void after(Tx tx) {
            Keys.InResource key = new Keys.InResource(new ResourceId(1), 0);
            tx.get(StreamTables.SHARDS, key)
                    .ifPresent(shard -> tx.put(
                            StreamTables.SHARDS,
                            key,
                            new ShardPlacement(
                                    0,
                                    shard.tablet(),
                                    "1",
                                    shard.lastHashKey(),
                                    shard.parents(),
                                    0,
                                    shard.untilLayout(),
                                    0,
                                    shard.closedMillis())));
        }
    },
    FORGETS_DELIVERIES_TO_PARENTS(Rule.S4_KEY_ORDER) {
        @Override
        public Reply answer(Query query, Reply reply, View view) {
            return reply instanceof StreamReply.Delivered cursors
                    ? new StreamReply.Delivered(
                            Collections.nCopies(cursors.next().size(), 0L))
                    : reply;
        }
    },
    PUSHES_WITH_GAPS(Rule.S9_FAN_OUT) {
        @Override
        public Reply answer(Query query, Reply reply, View view) {
            return reply instanceof StreamReply.Batches read && ((StreamQuery.Read) query).countMax() > 1_000
                    ? new StreamReply.Batches(
                            read.batches().stream().skip(1).toList(), read.next(), read.nowMillis(), read.closed())
                    : reply;
        }
    },
    OVERSTATES_THE_LAG(Rule.S10_LAG) {
        @Override
        public Reply answer(Query query, Reply reply, View view) {
            return reply instanceof StreamReply.Batches read && !read.batches().isEmpty()
                    ? new StreamReply.Batches(read.batches(), read.next() + 1, read.nowMillis(), read.closed())
                    : reply;
        }
    },
    IGNORES_FENCING_NUMBERS(Rule.S7_GROUP_LEASES) {
        @Override
        public Command command(Command command, Tx tx) {
            if (!(command instanceof ConsumerCommand.Checkpoint asked)) {
                return command;
            }
            long group = tx.get(StreamTables.GROUPS, new Keys.TextIn(asked.stream(), asked.group()))
                    .orElseThrow()
                    .id();
            ShardLease lease = tx.get(
                            StreamTables.LEASES,
                            new Keys.InLine(
                                    asked.stream(), group, asked.position().shard()))
                    .orElseThrow();
            return new ConsumerCommand.Checkpoint(
                    asked.stream(),
                    asked.group(),
                    asked.member(),
                    lease.fencingNumber(),
                    asked.position(),
                    asked.after());
        }
    },
    ENDS_RELEASED_SHARDS(Rule.S8_NO_ORPHANS) {
        @Override
        public Command command(Command command, Tx tx) {
            return command instanceof ConsumerCommand.Checkpoint asked && asked.after() == LeaseState.FREE
                    ? new ConsumerCommand.Checkpoint(
                            asked.stream(),
                            asked.group(),
                            asked.member(),
                            asked.fencingNumber(),
                            asked.position(),
                            LeaseState.DONE)
                    : command;
        }
    },
    TRIMS_EARLY(Rule.S11_RETENTION) {
        @Override
        public Command command(Command command, Tx tx) {
            return command instanceof StreamCommand.Open open
                    ? new StreamCommand.Open(
                            open.stream(),
                            open.name(),
                            open.revision(),
                            open.retentionMillis() / 2,
                            open.shards(),
                            open.closed(),
                            open.layout())
                    : command;
        }
    };

    private final Rule rule;

    JournalMutation(Rule rule) {
        this.rule = rule;
    }

    @Override
    public List<Rule> broken() {
        return List.of(rule);
    }

    boolean isOfFullQueues() {
        return this == HIDES_THAT_A_QUEUE_IS_FULL || this == FORGETS_WHO_IS_BEHIND;
    }

    boolean isOfTopics() {
        return rule.name().startsWith("T");
    }

    private static ShardBatch reversed(ShardBatch batch) {
        try {
            List<StoredRecord> records = new ArrayList<>(
                    StoredRecords.parseFrom(batch.records().array()).getRecordsList());
            Collections.reverse(records);
            return new ShardBatch(
                    batch.shard(),
                    batch.count(),
                    new Bytes(StoredRecords.newBuilder()
                            .addAllRecords(records)
                            .build()
                            .toByteArray()));
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }
}
