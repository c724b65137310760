package io.sluice.node.edge.stream.read;

import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.Failures;
import io.sluice.node.api.call.UnreadableData;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.edge.stream.shard.BacklogPacer;
import io.sluice.node.edge.stream.shard.LocalShards;
import io.sluice.node.edge.stream.shard.ShardMap;
import io.sluice.node.edge.stream.shard.StreamRouting;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.ShardPosition;
import io.sluice.node.raft.api.ProposeFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Reads the records of one response, a page for each of its shards in turn. They come from this node's replicas where
 * it has any, so a backlog does not travel between nodes. The pages share the limits of the response, so the last may
 * not be read.
 */
final class PageFiller {
    /** A response that has records waits no longer than this for further objects of the tier. */
    private static final long TIER_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final long beganNanos = System.nanoTime();
    private final StreamRouting routing;
    private final LocalShards local;
    private final ResponseBuffers buffers;
    private final ApiCall call;
    private final ShardMap map;
    private final List<RecordPage> pages;
    /** The shards on other nodes whose leaders have said that they are worth reading. */
    private final Set<Integer> readable = ConcurrentHashMap.newKeySet();

    /** Forgotten at the start of each pass over the pages. */
    private final Map<TabletId, ShardEnds> ends = new ConcurrentHashMap<>();

    private int reached;
    private int count;
    private long bytes;

    PageFiller(
            StreamRouting routing,
            LocalShards local,
            ResponseBuffers buffers,
            ApiCall call,
            ShardMap map,
            List<RecordPage> pages) {
        this.routing = routing;
        this.local = local;
        this.buffers = buffers;
        this.call = call;
        this.map = map;
        this.pages = pages;
    }

    /** The pages that have been read, at least one. Throws if a record cannot be read and there is nothing else. */
    List<RecordPage> reached() {
        Optional<String> failure =
                pages.stream().flatMap(page -> page.failure().stream()).findFirst();
        if (count == 0 && failure.isPresent() && pages.stream().noneMatch(RecordPage::hasEnded)) {
            throw new UnreadableData(failure.get());
        }
        return pages.subList(0, reached);
    }

    /** Reads each page, and then asks the leader for the rest of it where needed. */
    CompletableFuture<Void> fill(Predicate<RecordPage> needsLeader) {
        ends.clear();
        return fillFrom(0, needsLeader);
    }

    /** Waits for any record or the end of a shard, and asks the leaders only before it ends with neither. */
    CompletableFuture<Void> await(int waitMillis) {
        // Before the first read, so that no change falls in between.
        CompletableFuture<Void> change = local.watch()
                .nextChange(
                        map.stream().id(), pages.stream().map(RecordPage::shard).toList(), waitMillis);
        return Futures.each(watchRemote(0), asked -> asked.thenAccept(this::noteReadable))
                .thenCompose(asked -> fill(page -> page.isAhead() || readable.contains(page.shard())))
                .thenCompose(done -> hasNews() ? done() : fillAfter(change, waitMillis))
                .thenCompose(done -> hasNews() ? done() : fill(page -> true))
                .whenComplete((done, thrown) -> change.complete(null));
    }

    private CompletableFuture<Void> fillAfter(CompletableFuture<Void> change, int waitMillis) {
        List<CompletableFuture<Reply>> watches = watchRemote(waitMillis);
        for (CompletableFuture<Reply> watch : watches) {
            var unused = watch.thenAccept(this::noteReadable).thenRun(() -> change.complete(null));
        }
        return change.thenCompose(woken -> {
            watches.forEach(watch -> watch.cancel(false));
            return fill(page -> readable.contains(page.shard()));
        });
    }

    /** One query for each tablet without a replica here. */
    private List<CompletableFuture<Reply>> watchRemote(int waitMillis) {
        Map<TabletId, List<ShardPosition>> positions = new TreeMap<>();
        pages.forEach(page -> positions
                .computeIfAbsent(tablet(page), any -> new ArrayList<>())
                .add(position(page)));
        return positions.entrySet().stream()
                .filter(tablet -> local.remote().test(tablet.getKey()))
                .map(tablet -> routing.watch(
                        tablet.getKey(),
                        new StreamQuery.Watch(map.stream().id(), tablet.getValue(), waitMillis),
                        call.deadlineNanos()))
                .toList();
    }

    private void noteReadable(Reply reply) {
        readable.addAll(((StreamReply.ReadableShards) reply).shards());
    }

    private boolean hasNews() {
        return count > 0
                || pages.stream().anyMatch(RecordPage::hasEnded)
                || pages.stream().allMatch(page -> page.failure().isPresent());
    }

    private CompletableFuture<Void> fillFrom(int first, Predicate<RecordPage> needsLeader) {
        return first == pages.size()
                ? done()
                : done().thenComposeAsync(ready -> readFrom(first, needsLeader), local.readers());
    }

    private CompletableFuture<Void> readFrom(int first, Predicate<RecordPage> needsLeader) {
        for (int i = first; i < pages.size() && (i == 0 || !pages.get(i - 1).isFull()); i++) {
            RecordPage page = pages.get(i);
            page.leave(count - page.count());
            reached = i + 1;
            Reply reply = readHere(page);
            for (; reply instanceof StreamReply.Batches batches && add(page, batches); reply = readHere(page)) {
                if (local.pacer().holds(page.ageMillis())) {
                    return local.pacer().turn(bytes, heldMillisMax(page));
                }
            }
            if (reply instanceof StreamReply.Tiered tiered) {
                return readTiered(page, tiered, needsLeader);
            }
            if (needsLeader.test(page) && mayHaveMore(page)) {
                return finishAtLeader(page, needsLeader);
            }
        }
        return done();
    }

    /** Has the leader complete the page that was reached last, and goes on to the next. */
    private CompletableFuture<Void> finishAtLeader(RecordPage page, Predicate<RecordPage> needsLeader) {
        CompletableFuture<Void> confirmed = readable.contains(page.shard())
                ? done()
                : confirmEnds(tablet(page), pages.subList(reached - 1, pages.size()));
        return confirmed
                .thenCompose(known -> mayHaveMore(page) ? readAtLeader(page) : done())
                .thenCompose(done -> fillFrom(reached, needsLeader));
    }

    /** Asks about all further shards of a tablet at once, unless there is only one. */
    private CompletableFuture<Void> confirmEnds(TabletId tablet, List<RecordPage> further) {
        if (ends.putIfAbsent(tablet, ShardEnds.UNKNOWN) != null) {
            return done();
        }
        List<ShardPosition> positions = further.stream()
                .filter(page -> tablet(page).equals(tablet))
                .map(PageFiller::position)
                .toList();
        if (positions.size() == 1) {
            return done();
        }
        return ShardEnds.confirm(
                        map.stream().id(),
                        positions,
                        lag -> local.read(tablet, lag, StreamReply.Lag.class),
                        watch -> routing.query(call, tablet, watch))
                .thenAccept(confirmed -> ends.put(tablet, confirmed));
    }

    private boolean mayHaveMore(RecordPage page) {
        return !page.hasEnded()
                && page.failure().isEmpty()
                && !ends.getOrDefault(tablet(page), ShardEnds.UNKNOWN).isAtEnd(position(page));
    }

    private static ShardPosition position(RecordPage page) {
        return new ShardPosition(page.shard(), page.nextRead().from());
    }

    private Reply readHere(RecordPage page) {
        return local.read(tablet(page), page.nextRead(), Reply.class).orElse(Reply.Done.DONE);
    }

    private CompletableFuture<Void> readTiered(
            RecordPage page, StreamReply.Tiered tiered, Predicate<RecordPage> needsLeader) {
        return addFrom(page, tiered).thenCompose(more -> {
            if (page.unread() == 0 && needsLeader.test(page) && mayHaveMore(page)) {
                return finishAtLeader(page, needsLeader);
            }
            return more && local.pacer().holds(page.ageMillis())
                    ? local.pacer().turn(bytes, heldMillisMax(page))
                    : fillFrom(more ? reached - 1 : reached, needsLeader);
        });
    }

    /** Completes with whether the same replica has more that fits. */
    private CompletableFuture<Boolean> addFrom(RecordPage page, Reply reply) {
        if (!(reply instanceof StreamReply.Tiered tiered)) {
            return CompletableFuture.completedFuture(add(
                    page,
                    StreamErrors.expect(
                            StreamReply.Batches.class, reply, map.stream().name())));
        }
        long deadlineNanos = count == 0 ? call.deadlineNanos() : beganNanos + TIER_NANOS;
        return local.tier()
                .read(tiered, page.nextRead().from(), deadlineNanos)
                .handle((batches, thrown) -> thrown == null ? add(page, batches) : endBefore(page, tiered, thrown));
    }

    private boolean endBefore(RecordPage page, StreamReply.Tiered tiered, Throwable thrown) {
        page.endBefore(tiered);
        if (Failures.cause(thrown) instanceof ProposeFailure failure && failure.kind() == ProposeFailure.Kind.UNKNOWN) {
            page.fail(String.valueOf(failure.getMessage()));
        } else if (count == 0) {
            throw new CompletionException(Failures.cause(thrown));
        }
        return false;
    }

    private CompletableFuture<Void> readAtLeader(RecordPage page) {
        return routing.query(call, tablet(page), page.nextRead())
                .thenCompose(reply -> addFrom(page, reply))
                .thenCompose(more -> more ? readOnAtLeader(page) : done());
    }

    private CompletableFuture<Void> readOnAtLeader(RecordPage page) {
        return local.pacer().holds(page.ageMillis())
                ? local.pacer().turn(bytes, Math.min(BacklogPacer.HELD_MILLIS_MAX, page.spanMillis() / 2))
                : readAtLeader(page);
    }

    /** Returns whether the same replica has more that fits. */
    private boolean add(RecordPage page, StreamReply.Batches batches) {
        int countOfOthers = count - page.count();
        long bytesOfOthers = bytes - page.bytes();
        boolean more = page.add(batches, buffers.responseBytesMax(call) - bytesOfOthers);
        buffers.hold(call, bytes, bytesOfOthers + page.bytes());
        count = countOfOthers + page.count();
        bytes = bytesOfOthers + page.bytes();
        return more;
    }

    /** A shard that is still written must be read faster than it was written, or its reader never catches up. */
    private long heldMillisMax(RecordPage page) {
        StreamQuery.Read next = page.nextRead();
        Query newest = new StreamQuery.Read(next.stream(), next.shard(), next.from() + page.unread() - 1, 1);
        boolean written = local.read(tablet(page), newest, StreamReply.Batches.class)
                .filter(tail -> tail.batches().stream()
                        .anyMatch(batch -> tail.nowMillis() - batch.millis() < BacklogPacer.OLD_MILLIS))
                .isPresent();
        return Math.min(BacklogPacer.HELD_MILLIS_MAX, written ? page.spanMillis() / 2 : Long.MAX_VALUE);
    }

    private TabletId tablet(RecordPage page) {
        return map.tabletOf(page.shard());
    }

    private static CompletableFuture<Void> done() {
        return CompletableFuture.allOf();
    }
}
