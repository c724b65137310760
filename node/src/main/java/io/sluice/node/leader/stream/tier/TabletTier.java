package io.sluice.node.leader.stream.tier;

import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.model.JournalBatch;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.stream.TierBlock;
import io.sluice.node.model.stream.TierGarbage;
import io.sluice.node.model.stream.TierShard;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The steps of tiering for one tablet, on its leader. Each may be cut off anywhere, and all block. */
public record TabletTier(Log log, MeteredStore store, Policy policy) {
    private static final Logger LOG = LoggerFactory.getLogger(TabletTier.class);

    /** An upload may take as long as the delay of deletions, within these bounds. Then it is garbage. */
    private static final long UPLOAD_MILLIS_MIN = 20_000;

    private static final long UPLOAD_MILLIS_MAX = 3_600_000;

    /** A segment file goes with its last record, so quiet shards must upload too. */
    private static final long WAITING_MILLIS_MAX = 3_600_000;

    /** The tablet. Its methods throw once this node no longer leads it, and never repeat a command. */
    public interface Log {
        Reply query(Query query);

        Reply execute(Command command);

        long millis();
    }

    /** A restored cluster may run beside the original, so it deletes only its own objects and adopted ones. */
    public record Policy(String clusterId, List<String> adoptedClusters, long deleteDelayMillis) {
        boolean owns(String object) {
            return Stream.concat(Stream.of(clusterId), adoptedClusters.stream())
                    .anyMatch(cluster -> object.startsWith(cluster + "/"));
        }
    }

    /** The shards with objects, or else those that have had records; read page by page. */
    public Stream<TierShard> shards(boolean uploaded) {
        return Stream.iterate(page(new ResourceId(0), 0, uploaded), page -> !page.isEmpty(), page -> {
                    TierShard last = page.get(page.size() - 1);
                    return page(last.stream(), last.shard() + 1, uploaded);
                })
                .flatMap(List::stream);
    }

    private List<TierShard> page(ResourceId stream, int shard, boolean uploaded) {
        return ((StreamReply.TierShards) log.query(new StreamQuery.TierShards(stream, shard, uploaded))).shards();
    }

    /** For how long a shard should have been uploaded; negative if that is not due yet. */
    public long overdueMillis(TierShard shard, long localMillis) {
        if (shard.waitingMillis() == Long.MAX_VALUE) {
            return -1;
        }
        return log.millis() - shard.waitingMillis() - Math.min(localMillis, WAITING_MILLIS_MAX);
    }

    /** Uploads one object and returns whether it was full. Each attempt has its own key, so none overwrites another. */
    public boolean upload(TierShard shard) throws IOException {
        String key = String.format(
                Locale.ROOT,
                "%s/%d/%d/%019d-%016x",
                policy.clusterId,
                shard.stream().value(),
                shard.shard(),
                shard.waitingFrom(),
                ThreadLocalRandom.current().nextLong());
        TierObject object = new TierObject(key);
        fill(object, shard);
        List<TierBlock> blocks = object.finish();
        boolean full = object.isFull();
        if (blocks.isEmpty()) {
            return false;
        }
        TierGarbage plan = new TierGarbage(
                log.millis() + Math.min(UPLOAD_MILLIS_MAX, Math.max(UPLOAD_MILLIS_MIN, policy.deleteDelayMillis)), key);
        log.execute(new StreamCommand.PlanObject(shard.stream(), plan));
        LOG.debug("planned an object key={}", key);
        store.put(key, object.takeContent());
        LOG.debug("uploaded an object key={}", key);
        if (log.execute(new StreamCommand.CommitObject(shard.stream(), shard.shard(), plan, blocks))
                instanceof Reply.Rejected) {
            store.delete(key);
            return false;
        }
        LOG.debug("committed an object key={}", key);
        return full;
    }

    private void fill(TierObject object, TierShard shard) throws IOException {
        long next = shard.waitingFrom();
        while (!object.isFull()
                && log.query(new StreamQuery.Read(shard.stream(), shard.shard(), next, Integer.MAX_VALUE))
                        instanceof StreamReply.Batches read
                && !read.batches().isEmpty()
                && (read.batches().get(0).first() == next || next == shard.waitingFrom())) {
            for (JournalBatch batch : read.batches()) {
                object.add(batch);
                next = batch.next();
            }
        }
    }

    /** Removes what has been local for long enough, and what has expired. Needs no store. */
    public void trim(TierShard shard, long localMillis) {
        long beforeMillis = log.millis() - localMillis;
        Command step =
                new StreamCommand.TrimTiered(shard.stream(), shard.shard(), localMillis, policy.deleteDelayMillis);
        TierShard left = shard;
        while (left.expired() || left.trimmableMillis() < beforeMillis) {
            left = ((StreamReply.TierShards) log.execute(step)).shards().get(0);
        }
    }

    /** Deletes some garbage, and returns whether there was any. */
    public boolean deleteGarbage() throws IOException {
        List<TierGarbage> due = new ArrayList<>(dueGarbage());
        if (due.isEmpty()) {
            return false;
        }
        // Once log time has passed their due time, no commit can save them any more.
        log.execute(new TabletCommand.NoOp());
        due.retainAll(dueGarbage());
        for (TierGarbage garbage : due) {
            if (policy.owns(garbage.object())) {
                store.delete(garbage.object());
            }
        }
        log.execute(new StreamCommand.ForgetObjects(due));
        return true;
    }

    private List<TierGarbage> dueGarbage() {
        return ((StreamReply.DueGarbage) log.query(new StreamQuery.DueGarbage())).objects();
    }
}
