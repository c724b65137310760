package io.sluice.node.edge.stream.group;

import io.sluice.api.v1.ConsumeStreamResponse;
import io.sluice.api.v1.GetRecordsResponse;
import io.sluice.api.v1.Lease;
import io.sluice.api.v1.ShardRecords;
import io.sluice.api.v1.ShardStalled;
import io.sluice.node.api.access.Caller;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.Failures;
import io.sluice.node.api.call.UnreadableData;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.model.stream.ShardPosition;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Answers the polls of one member. Few shards are read at once, and none while the member does not take what it was
 * sent, so a member with many shards needs little memory. Confined to {@code serial}.
 */
final class ShardPolls {
    private static final int READS_MAX = 4;

    /** After so long an idle shard is read again, in case this node's replica is behind. */
    private static final long IDLE_MILLIS = 5_000;

    private static final long RETRY_MILLIS = 500;

    private static final long NOTICE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final GroupServices services;
    private final String group;
    private final LocatedResource stream;
    private final SessionPeer peer;
    private final Executor serial;
    private final Set<OwnedShard> due = new LinkedHashSet<>();

    /** Reads whose records are sent, but may not have left this node. */
    private final List<ApiCall> buffered = new ArrayList<>();

    private int reading;

    ShardPolls(GroupServices services, LocatedResource stream, String group, SessionPeer peer, Executor serial) {
        this.group = group;
        this.services = services;
        this.stream = stream;
        this.peer = peer;
        this.serial = serial;
    }

    void add(OwnedShard shard) {
        due.add(shard);
        resume();
    }

    /** Stops counting what was sent as buffered. */
    void release() {
        buffered.forEach(ApiCall::end);
        buffered.clear();
    }

    void resume() {
        if (peer.isReady()) {
            release();
        }
        while (reading < Math.min(READS_MAX, peer.readsMax()) && !due.isEmpty() && peer.isReady()) {
            OwnedShard shard = due.iterator().next();
            due.remove(shard);
            if (shard.takesRecords()) {
                read(shard);
            }
        }
    }

    private void read(OwnedShard shard) {
        reading++;
        CompletableFuture<Void> change = services.local()
                .watch()
                .nextChange(stream.id(), List.of(shard.position().shard()), IDLE_MILLIS);
        ApiCall call = services.step(Caller.development(stream.name().account()));
        var unused = services.read(call, stream, shard.position(), peer.recordsMax())
                .whenCompleteAsync(
                        (read, thrown) -> {
                            reading--;
                            if (shard.takesRecords()) {
                                buffered.add(call);
                            } else {
                                call.end();
                            }
                            if (thrown != null) {
                                reportIfUnreadable(shard, thrown);
                                // A stream that is gone ends the session by its group.
                                var unusedRetry = services.parts()
                                        .timer()
                                        .schedule(() -> change.complete(null), RETRY_MILLIS, TimeUnit.MILLISECONDS);
                                addAfter(change, shard);
                            } else if (!shard.takesRecords() || send(shard, read)) {
                                change.complete(null);
                            } else {
                                watchIfRemote(shard.position(), change);
                                addAfter(change, shard);
                            }
                            resume();
                        },
                        serial);
    }

    /** Has the fencing number, so that a failure no longer applies after a reset. */
    static String readerName(String group, Lease lease) {
        return group + " " + lease.getShardId() + " " + lease.getFencingNumber();
    }

    private void reportIfUnreadable(OwnedShard shard, Throwable thrown) {
        if (Failures.cause(thrown) instanceof UnreadableData unreadable && shard.takesRecords()) {
            services.local()
                    .cipher()
                    .failures()
                    .put(stream.id(), readerName(group, shard.lease()), unreadable.reason());
            if (shard.stall(System.nanoTime(), NOTICE_NANOS)) {
                peer.send(ConsumeStreamResponse.newBuilder()
                        .setStalled(ShardStalled.newBuilder()
                                .setLease(shard.lease())
                                .setReason(unreadable.reason()))
                        .build());
            }
        }
    }

    /** If the watch fails, the shard is read again when it has been idle for long enough. */
    private void watchIfRemote(ShardPosition position, CompletableFuture<Void> change) {
        long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(2 * IDLE_MILLIS);
        StreamQuery.Watch watch = new StreamQuery.Watch(stream.id(), List.of(position), IDLE_MILLIS);
        var unused = services.routing()
                .maps()
                .get(stream, deadlineNanos)
                .thenApply(map -> map.tabletOf(position.shard()))
                .thenCompose(tablet -> services.local().remote().test(tablet)
                        ? services.routing().watch(tablet, watch, deadlineNanos).thenRun(() -> change.complete(null))
                        : change);
    }

    private void addAfter(CompletableFuture<Void> change, OwnedShard shard) {
        var unused = change.thenRunAsync(() -> add(shard), serial);
    }

    private boolean send(OwnedShard shard, Optional<GetRecordsResponse> read) {
        if (shard.endStall()) {
            services.local().cipher().failures().remove(stream.id(), readerName(group, shard.lease()));
        }
        GetRecordsResponse page = read.orElse(GetRecordsResponse.getDefaultInstance());
        boolean end = page.getNextShardIterator().isEmpty();
        if (page.getRecordsCount() == 0 && !end) {
            return false;
        }
        ShardRecords batch = ShardRecords.newBuilder()
                .setLease(shard.lease())
                .addAllRecords(page.getRecordsList())
                .setRecordsBehindLatest(page.getRecordsBehindLatest())
                .setEndOfShard(end)
                .build();
        shard.sent(batch);
        peer.send(ConsumeStreamResponse.newBuilder().setRecords(batch).build());
        return true;
    }
}
