package io.sluice.node.ageing;

import io.sluice.node.ageing.OldState.Event;
import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.ShardLayout;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.DeliveryBatch;
import io.sluice.node.model.DeliveryTarget;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.RateLimit;
import io.sluice.node.model.stream.ShardBatch;
import io.sluice.node.model.stream.TierBlock;
import io.sluice.node.model.stream.TierGarbage;
import io.sluice.node.state.TableId;
import java.time.Duration;
import java.util.List;

/** What piles up in the shards of streams. */
final class OldStreams {
    private static final ResourceId STREAM = new ResourceId(7);
    private static final long HOUR_MILLIS = 3_600_000;
    private static final long WEEK_MILLIS = 7 * 24 * HOUR_MILLIS;

    /** Large enough for a segment file. */
    private static final Bytes RECORD = new Bytes(new byte[600]);

    private static final List<Query> QUERIES = List.of(
            new StreamQuery.Seek(STREAM, 0, 1_700_000_100_000L),
            new StreamQuery.Read(STREAM, 0, 1, 100),
            new StreamQuery.Lag(STREAM, 0, 1),
            new StreamQuery.TierShards(STREAM, 0, false),
            new StreamQuery.Blocks(STREAM, 0, 0, true),
            new StreamQuery.DueGarbage(TierGarbage.START),
            new StreamQuery.Statistics(100));

    private static final Event DELETION =
            Event.of("a deletion", new TabletCommand.DropResource(STREAM), TableId.JOURNAL_BATCHES);

    private static final Event SHORTER_RETENTION = new Event("a shorter retention", tablet -> {
        tablet.pass(Duration.ofDays(2));
        tablet.apply(open(STREAM, Long.MAX_VALUE, 24 * HOUR_MILLIS, List.of(0), List.of()));
    });

    private OldStreams() {}

    static List<OldState> all() {
        return List.of(
                new OldState(
                        "records of a shard and their blocks in the tier",
                        OldStreams::fillTiered,
                        List.of(
                                Event.twoWeeks(TableId.JOURNAL_BATCHES, TableId.SHARD_PAYLOADS),
                                new Event("the tier expires", tablet -> {
                                    tablet.pass(AgeingTablet.TWO_WEEKS);
                                    tablet.apply(new StreamCommand.TrimTiered(STREAM, 0, 0, 0, 0));
                                }),
                                new Event("delivered records are trimmed", tablet -> {
                                    tablet.pass(Duration.ofDays(1));
                                    tablet.apply(new StreamCommand.TrimDelivered(STREAM, 0, Long.MAX_VALUE));
                                }),
                                SHORTER_RETENTION,
                                DELETION),
                        QUERIES),
                new OldState(
                        "archived shards of a permanent stream",
                        OldStreams::fillArchived,
                        List.of(SHORTER_RETENTION, DELETION),
                        QUERIES),
                new OldState(
                        "many streams with unfinished puts",
                        OldStreams::fillManyStreams,
                        List.of(Event.twoWeeks(TableId.JOURNAL_BATCHES, TableId.RECORD_PIECES)),
                        QUERIES));
    }

    private static void fillTiered(AgeingTablet tablet, int size) {
        tablet.apply(open(STREAM, 1, WEEK_MILLIS, List.of(0), List.of()));
        for (int number = 1; number <= size; number++) {
            long millis = tablet.nowMillis();
            var plan = new TierGarbage(millis + HOUR_MILLIS, "object" + number);
            var block =
                    new TierBlock(plan.object(), 0, RECORD.size(), 0, number, number + 1L, millis, millis, List.of());
            tablet.applyTogether(List.of(
                    put(STREAM, 0),
                    new StreamCommand.PlanObject(STREAM, new TierGarbage(millis, "abandoned" + number)),
                    new StreamCommand.PlanObject(STREAM, plan),
                    new StreamCommand.CommitObject(STREAM, 0, plan, List.of(block))));
            tablet.pass(OldQueues.SECOND);
        }
    }

    /** Each shard takes a record, is closed, and leaves the map. */
    private static void fillArchived(AgeingTablet tablet, int size) {
        long forEver = Limits.RETENTION_HOURS_UNLIMITED * HOUR_MILLIS;
        for (int shard = 1; shard <= size / 10; shard++) {
            tablet.apply(open(STREAM, 2L * shard, forEver, List.of(0, shard), List.of()));
            tablet.apply(put(STREAM, shard));
            tablet.apply(open(STREAM, 2L * shard + 1, forEver, List.of(0, shard), List.of(shard)));
        }
    }

    private static void fillManyStreams(AgeingTablet tablet, int size) {
        for (int number = 0; number < size / 10; number++) {
            ResourceId stream = new ResourceId(100L + number);
            long millis = tablet.nowMillis();
            var plan = new TierGarbage(millis + HOUR_MILLIS, "object" + number);
            var block = new TierBlock(plan.object(), 0, RECORD.size(), 0, 1, 2, millis, millis, List.of());
            var fromTopic = new DeliveryBatch(
                    STREAM,
                    List.of(new ShardLayout.Address(0, 0).item(1, RECORD)),
                    List.of(new DeliveryTarget(stream, 1, Bytes.EMPTY, true, List.of(0))));
            tablet.applyTogether(List.of(
                    open(stream, 1, WEEK_MILLIS, List.of(0), List.of()),
                    new TabletCommand.Deliver(fromTopic),
                    new StreamCommand.Claim(stream, 0, "consumer", 1),
                    new StreamCommand.Stage(stream, 1, 0, RECORD),
                    new StreamCommand.PlanObject(stream, plan),
                    new StreamCommand.CommitObject(stream, 0, plan, List.of(block))));
        }
    }

    private static Command open(
            ResourceId stream, long revision, long retentionMillis, List<Integer> shards, List<Integer> closed) {
        return new StreamCommand.Open(stream, "s", revision, retentionMillis, shards, closed, 0);
    }

    private static Command put(ResourceId stream, int shard) {
        return new StreamCommand.Put(stream, List.of(new ShardBatch(shard, 1, RECORD)), 0, RateLimit.NONE, 0);
    }
}
