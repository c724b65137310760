package io.sluice.node.edge.stream.put;

import com.google.protobuf.ByteString;
import io.sluice.api.v1.PutRecordsResultEntry;
import io.sluice.api.v1.PutRecordsRun;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.stream.SequenceNumber;
import io.sluice.node.api.stream.ShardIds;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.edge.stream.shard.ShardMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.stream.IntStream;

/** Where each record of a put was stored. Threads may fill in different records at once. */
final class PutResults {
    /** The number of a record that a rate limit refused. */
    static final long THROTTLED = 0;

    private static final long UNKNOWN = -1;

    private final ShardMap map;
    private final int[] shards;
    private final long[] numbers;

    PutResults(ShardMap map, int count) {
        this.map = map;
        this.shards = new int[count];
        this.numbers = new long[count];
        Arrays.fill(numbers, UNKNOWN);
    }

    /** The records with these indexes were one batch of a shard. */
    void set(List<Integer> indexes, int shard, long firstNumber) {
        long number = firstNumber;
        for (int index : indexes) {
            shards[index] = shard;
            numbers[index] = firstNumber == THROTTLED ? THROTTLED : number++;
        }
    }

    boolean lacks(int index) {
        return numbers[index] == UNKNOWN;
    }

    boolean isComplete() {
        return count(UNKNOWN) == 0;
    }

    int throttled() {
        return count(THROTTLED);
    }

    List<PutRecordsResultEntry> entries() {
        return IntStream.range(0, numbers.length).mapToObj(entryByIndex()).toList();
    }

    List<PutRecordsRun> runs() {
        IntFunction<PutRecordsResultEntry> entry = entryByIndex();
        List<PutRecordsRun> runs = new ArrayList<>();
        int first = 0;
        for (int next = 1; next <= numbers.length; next++) {
            if (next == numbers.length || !continuesRun(next)) {
                runs.add(PutRecordsRun.newBuilder()
                        .setFirst(entry.apply(first))
                        .setCount(next - first)
                        .build());
                first = next;
            }
        }
        return runs;
    }

    private boolean continuesRun(int index) {
        long before = numbers[index - 1];
        return shards[index] == shards[index - 1] && numbers[index] == (before == THROTTLED ? THROTTLED : before + 1);
    }

    private int count(long wanted) {
        int count = 0;
        for (long number : numbers) {
            count += number == wanted ? 1 : 0;
        }
        return count;
    }

    private IntFunction<PutRecordsResultEntry> entryByIndex() {
        Map<Integer, LongFunction<PutRecordsResultEntry>> byShard = new HashMap<>();
        return index ->
                byShard.computeIfAbsent(shards[index], this::entryByNumber).apply(numbers[index]);
    }

    private LongFunction<PutRecordsResultEntry> entryByNumber(int shard) {
        ByteString shardId = ByteString.copyFromUtf8(ShardIds.of(shard));
        LongFunction<ByteString> sequence = SequenceNumber.writer(map.stream().id(), shard, map.epochs(shard));
        PutRecordsResultEntry.Builder stored =
                PutRecordsResultEntry.newBuilder().setShardIdBytes(shardId);
        return number -> number == THROTTLED
                ? refusal(shard)
                : stored.setSequenceNumberBytes(sequence.apply(number)).build();
    }

    private PutRecordsResultEntry refusal(int shard) {
        ApiError error = StreamErrors.rateExceeded(map.stream().name(), shard).error();
        return PutRecordsResultEntry.newBuilder()
                .setErrorCode(error.shape().shapeName())
                .setErrorMessage(error.text())
                .build();
    }
}
