package io.sluice.client;

import com.google.common.collect.Lists;
import io.sluice.api.v1.GetRecordsRequest;
import io.sluice.api.v1.GetRecordsResponse;
import io.sluice.api.v1.StreamServiceGrpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Waits for the records of many shards with few calls: the shards that one node leads share a GetRecords. A call may
 * outlast the poll that began it, and moves its readers only when a poll takes its records. Not thread-safe.
 */
final class LongPolls {
    /** A node looks at every shard of a call whenever one of them grows. */
    private static final int SHARDS_MAX = 32;

    private static final Duration WAIT = Duration.ofSeconds(1);

    private final PromptCalls calls;
    /** The readers without a call. Those that were served last are at the end. */
    private final List<ShardReader> idle = new ArrayList<>();
    /** Nodes with a call of fewer shards than it could have. Further shards join the next one. */
    private final Set<Optional<String>> open = new HashSet<>();

    private final BlockingQueue<Call> answered = new LinkedBlockingQueue<>();

    private record Call(
            Optional<String> node,
            List<ShardReader> readers,
            List<String> iterators,
            int recordsMax,
            Pending<GetRecordsResponse, GetRecordsResponse> response) {
        /** Whether no reader has moved meanwhile. */
        boolean isCurrent() {
            return iterators.equals(readers.stream().map(ShardReader::iterator).toList());
        }
    }

    LongPolls(PromptCalls calls) {
        this.calls = calls;
    }

    void add(ShardReader reader) {
        idle.removeIf(ShardReader::hasEnded);
        idle.add(reader);
    }

    /** The records of the next call that ends, which may be none. Empty if no call ends in time. */
    Optional<List<StreamRecord>> next(int recordsMax, long waitNanos) {
        begin(recordsMax);
        try {
            return Optional.ofNullable(answered.poll(waitNanos, TimeUnit.NANOSECONDS))
                    .map(call -> take(call, recordsMax));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SluiceException.Closed("the calling thread was interrupted");
        }
    }

    private void begin(int recordsMax) {
        idle.removeIf(ShardReader::hasEnded);
        Map<Optional<String>, List<ShardReader>> byLeader = new LinkedHashMap<>();
        idle.forEach(reader -> byLeader.computeIfAbsent(calls.leaderOf(reader.leaderKey()), any -> new ArrayList<>())
                .add(reader));
        idle.clear();
        byLeader.forEach((node, readers) -> {
            for (List<ShardReader> group : Lists.partition(readers, SHARDS_MAX)) {
                if (group.size() == SHARDS_MAX || open.add(node)) {
                    begin(node, group, recordsMax);
                } else {
                    idle.addAll(group);
                }
            }
        });
    }

    private void begin(Optional<String> node, List<ShardReader> readers, int recordsMax) {
        List<String> iterators = readers.stream().map(ShardReader::iterator).toList();
        GetRecordsRequest request = readers.get(0)
                .request(recordsMax, WAIT)
                .addAllMoreShardIterators(iterators.subList(1, iterators.size()))
                .build();
        Call call = new Call(
                node,
                readers,
                iterators,
                recordsMax,
                calls.begin(
                        StreamServiceGrpc.getGetRecordsMethod(),
                        request,
                        readers.get(0).leaderKey(),
                        WAIT));
        var unused = call.response.raw().whenComplete((response, thrown) -> answered.add(call));
    }

    private List<StreamRecord> take(Call call, int recordsMax) {
        if (call.readers.size() < SHARDS_MAX) {
            open.remove(call.node);
        }
        idle.addAll(call.readers);
        List<ShardReader> returned = idle.subList(idle.size() - call.readers.size(), idle.size());
        if (call.recordsMax > recordsMax || !call.isCurrent()) {
            return List.of();
        }
        List<GetRecordsResponse> pages = new ArrayList<>();
        try {
            pages.add(call.response.await());
        } catch (SluiceException.Rejected rejected) {
            call.readers.forEach(reader -> reader.renew(rejected));
            return List.of();
        }
        pages.addAll(pages.get(0).getMoreShardsList());
        List<StreamRecord> records = new ArrayList<>();
        for (int i = 0; i < pages.size(); i++) {
            records.addAll(call.readers.get(i).advance(pages.get(i)));
        }
        // Shards that found no room come first next time. Each gets that place, by which a call learns its leader.
        Collections.rotate(returned, pages.size() < returned.size() ? -pages.size() : -1);
        return Collections.unmodifiableList(records);
    }
}
