package io.sluice.node.leader.stream.tier;

import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.CipherFrames;
import io.sluice.node.model.JournalBatch;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.stream.LocatedBlock;
import io.sluice.node.model.stream.TierBlock;
import io.sluice.node.model.stream.TierGarbage;
import io.sluice.node.model.stream.TierShard;
import io.sluice.objects.TierLayout;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The steps of tiering for one tablet, on its leader. Each may be cut off anywhere, and all block. */
public record TabletTier(Log log, Tier tier) {
    private static final Logger LOG = LoggerFactory.getLogger(TabletTier.class);

    /** A segment file goes with its last record, so quiet shards must upload too. */
    private static final long WAITING_MILLIS_MAX = 3_600_000;

    /** The tablet. Queries and commands throw once this node no longer leads it. No command is repeated. */
    public interface Log {
        Reply query(Query query);

        /**
         * Reads this node's replica without the round of heartbeats that a query waits for. It may lack the newest
         * records, and works on a former leader too. That is safe because stored records never change, and an object
         * counts only once the log has accepted its commit.
         */
        Reply readReplica(StreamQuery.Read read);

        Reply execute(Command command);

        long millis();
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

    /** Uploads one object and returns whether it was full. */
    public boolean upload(TierShard shard) throws IOException {
        String key = TierObject.newKey(
                tier.policy().clusterId(), shard.stream(), shard.shard(), shard.waitingFrom(), log.millis());
        UnaryOperator<Bytes> encryptor = tier.encryptor().get();
        TierObject object = new TierObject(key);
        fill(object, shard, encryptor);
        List<TierBlock> blocks = object.finish();
        boolean full = object.isFull();
        if (blocks.isEmpty()) {
            return false;
        }
        TierGarbage plan = new TierGarbage(log.millis() + tier.policy().graceMillis(), key);
        log.execute(new StreamCommand.PlanObject(shard.stream(), plan));
        LOG.debug("planned an object key={}", key);
        tier.store().put(key, object.takeContent());
        tier.identity().checkUpload();
        LOG.debug("uploaded an object key={}", key);
        // A key that is no longer active may be retired before this object is known to need it.
        if (!encryptor.equals(tier.encryptor().get())
                || log.execute(new StreamCommand.CommitObject(shard.stream(), shard.shard(), plan, blocks))
                        instanceof Reply.Rejected) {
            tier.store().delete(key);
            return false;
        }
        LOG.debug("committed an object key={}", key);
        tier.identity().recordUploads();
        return full;
    }

    private void fill(TierObject object, TierShard shard, UnaryOperator<Bytes> encryptor) throws IOException {
        long next = shard.waitingFrom();
        while (!object.isFull()
                && log.readReplica(new StreamQuery.Read(shard.stream(), shard.shard(), next, Integer.MAX_VALUE))
                        instanceof StreamReply.Batches read
                && !read.batches().isEmpty()
                && (read.batches().get(0).first() == next || next == shard.waitingFrom())) {
            for (JournalBatch batch : read.batches()) {
                object.add(
                        CipherFrames.isEncrypted(batch.records())
                                ? batch
                                : new JournalBatch(
                                        batch.first(),
                                        batch.count(),
                                        batch.millis(),
                                        encryptor.apply(batch.records())));
                next = batch.next();
            }
        }
    }

    /** Turns expired objects into garbage. Needs no store. */
    public void expire(TierShard shard) {
        for (TierShard left = shard; left.expired(); ) {
            left = trimOnce(shard, Long.MAX_VALUE, 0);
        }
    }

    public boolean isTrimDue(TierShard shard, long localMillis) {
        return shard.trimmableMillis() < log.millis() - localMillis;
    }

    /**
     * What the check of a shard's objects allows.
     *
     * @param step removes the records of the sound objects from the disks
     * @param badObject the first that is missing or damaged
     */
    public record Trim(Runnable step, Optional<String> badObject) {}

    /**
     * Checks that the store has the objects of the records that have been local for long enough. The records of a bad
     * object are uploaded again.
     */
    public Trim prepareTrim(TierShard shard, long localMillis) throws IOException {
        long beforeMillis = log.millis() - localMillis;

        List<TierBlock> due = ((StreamReply.Blocks)
                        log.query(new StreamQuery.Blocks(shard.stream(), shard.shard(), 0, true)))
                .blocks().stream()
                        .map(LocatedBlock::block)
                        .takeWhile(block -> block.firstMillis() <= beforeMillis)
                        .toList();
        Runnable step = () -> {};
        long checked = 0;
        for (TierBlock block : due) {
            // A block is read once, before its first record goes. Its last one may go an hour later.
            boolean wasRead = block.firstMillis() < shard.trimmableMillis();
            if (!(wasRead ? tier.store().has(block) : tier.store().isIntact(block))) {
                tier.identity().requireOwn(); // otherwise the mount is missing, and not the object
                LOG.error(
                        "an object is missing or damaged; uploading what the disks have of it key={}", block.object());
                uploadAgain(shard, block, checked);
                return new Trim(step, Optional.of(block.object()));
            }
            checked = block.next();
            step = () -> trim(shard, localMillis, block.next(), Math.min(beforeMillis, block.lastMillis()));
        }
        return new Trim(step, Optional.empty());
    }

    /** A command forgets all blocks from a record on, so this goes backwards, and each forgets one page of them. */
    private void uploadAgain(TierShard shard, TierBlock bad, long from) {
        Deque<Long> starts = new ArrayDeque<>(List.of(from));
        for (List<TierBlock> page = blocksFrom(shard, bad.first()); !page.isEmpty(); ) {
            page = blocksFrom(shard, page.get(page.size() - 1).next());
            page.stream().findFirst().ifPresent(first -> starts.push(first.first()));
        }
        for (long start : starts) {
            log.execute(new StreamCommand.UploadAgain(
                    shard.stream(), shard.shard(), start, tier.policy().deleteDelayMillis()));
        }
    }

    private List<TierBlock> blocksFrom(TierShard shard, long from) {
        var page = (StreamReply.Blocks) log.query(new StreamQuery.Blocks(shard.stream(), shard.shard(), from, false));
        return page.blocks().stream()
                .filter(block -> block.stream().equals(shard.stream()) && block.shard() == shard.shard())
                .map(LocatedBlock::block)
                .toList();
    }

    private void trim(TierShard shard, long localMillis, long before, long beforeMillis) {
        TierShard left;
        do {
            left = trimOnce(shard, localMillis, before);
        } while (left.trimmableMillis() < beforeMillis);
    }

    private TierShard trimOnce(TierShard shard, long localMillis, long before) {
        Command step = new StreamCommand.TrimTiered(
                shard.stream(), shard.shard(), localMillis, tier.policy().deleteDelayMillis(), before);
        return ((StreamReply.TierShards) log.execute(step)).shards().get(0);
    }

    /**
     * Deletes a page of garbage, and returns where that ends; empty if there was none. What a backup holds stays as it
     * is, because its due time tells which backups may need it.
     */
    public Optional<TierGarbage> deleteGarbage(TierGarbage after) throws IOException {
        List<TierGarbage> page = dueGarbage(after);
        if (page.isEmpty()) {
            return Optional.empty();
        }
        tier.identity().requireShared();
        List<TierGarbage> free = new ArrayList<>(page);
        free.removeIf(tier.holds().read());
        if (!free.isEmpty()) {
            // Once log time has passed their due time, no commit can save them any more.
            log.execute(new TabletCommand.NoOp());
            free.retainAll(dueGarbage(after));
            delete(free);
        }
        return Optional.of(page.get(page.size() - 1));
    }

    private void delete(List<TierGarbage> due) throws IOException {
        Map<String, Ownership.Verdict> verdicts = new HashMap<>();
        IOException failure = null;
        for (TierGarbage garbage : due) {
            String folder = TierLayout.folderOf(garbage.object());
            if (!verdicts.containsKey(folder)) {
                verdicts.put(folder, tier.ownership().decide(folder));
            }
            try {
                if (verdicts.get(folder) == Ownership.Verdict.DELETE) {
                    tier.store().delete(garbage.object());
                } else if (verdicts.get(folder) == Ownership.Verdict.KEEP_FOR_NOW) {
                    postpone(garbage);
                }
            } catch (IOException refused) {
                failure = refused;
                postpone(garbage);
            }
        }
        log.execute(new StreamCommand.ForgetObjects(due));
        if (failure != null) {
            throw failure;
        }
    }

    /** Lets later garbage have its turn. No commit can save the object, because its plan had another time. */
    private void postpone(TierGarbage garbage) {
        log.execute(new StreamCommand.PlanObject(
                new ResourceId(0), new TierGarbage(log.millis() + tier.policy().graceMillis(), garbage.object())));
    }

    private List<TierGarbage> dueGarbage(TierGarbage after) {
        return ((StreamReply.DueGarbage) log.query(new StreamQuery.DueGarbage(after))).objects();
    }
}
