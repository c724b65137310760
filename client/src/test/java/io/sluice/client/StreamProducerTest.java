package io.sluice.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.api.v1.PackedRecord;
import io.sluice.api.v1.PutRecordsResponse;
import io.sluice.api.v1.PutRecordsResultEntry;
import io.sluice.api.v1.PutRecordsRun;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The batches of a producer, against calls that the test answers. */
@Timeout(60)
final class StreamProducerTest {
    private final BlockingQueue<Call> calls = new LinkedBlockingQueue<>();
    private final UnfinishedSends unfinished = new UnfinishedSends();

    private record Call(
            String shard, List<PackedRecord> records, boolean packed, CompletableFuture<PutRecordsResponse> response) {
        void answer(String error) {
            response.complete(PutRecordsResponse.newBuilder()
                    .addAllRecords(Collections.nCopies(
                            records.size(),
                            PutRecordsResultEntry.newBuilder()
                                    .setShardId(shard)
                                    .setErrorCode(error)
                                    .build()))
                    .build());
        }

        void answerRuns(boolean prefersPacked, PutRecordsRun... runs) {
            response.complete(PutRecordsResponse.newBuilder()
                    .addAllRuns(List.of(runs))
                    .setPrefersPacked(prefersPacked)
                    .build());
        }
    }

    @Test
    void eachShardHasOneCallAndThrottledRecordsAreNotOvertaken() throws InterruptedException {
        StreamProducer producer = producer(1 << 20);
        var results = Stream.of("a", "b", "c", "a")
                .map(key -> producer.send(OutgoingRecord.of(key, "")))
                .toList();
        await().until(() -> calls.size() > 1);
        assertThat(calls).map(Call::shard).containsExactly("low", "high");
        calls.take().answer("ProvisionedThroughputExceededException");
        for (String keys : List.of("b", "a", "ca")) {
            Call call = calls.take();
            assertThat(call.records).map(PackedRecord::getPartitionKey).containsExactly(keys.split(""));
            call.answer("");
        }
        producer.close();
        assertThat(results).map(result -> result.join().shardId()).containsExactly("low", "high", "low", "low");
    }

    @Test
    void theBufferBoundsWhatIsUnderWay() throws InterruptedException {
        StreamProducer producer = producer(25_000);
        Thread sender =
                new Thread(() -> producer.sendAll(Collections.nCopies(50, OutgoingRecord.of("a", new byte[10_000]))));
        sender.start();
        for (int seen = 0; seen < 50; ) {
            Call call = calls.take();
            assertThat(call.records).hasSizeBetween(1, 2);
            seen += call.records.size();
            call.answer("");
        }
        sender.join();
    }

    @Test
    void nothingIsSentAfterAFailure() throws InterruptedException {
        StreamProducer producer = producer(1 << 20);
        var results = producer.sendAll(Collections.nCopies(501, OutgoingRecord.of("a", "")));
        calls.take().response.completeExceptionally(new SluiceException.TimedOut("no answer"));
        assertThat(results).allMatch(CompletableFuture::isCompletedExceptionally);
        assertThat(calls).isEmpty();
        assertThatThrownBy(producer::close).hasMessage("no answer");
    }

    @Test
    void theFailureOfAFlushLeavesATryWithResources() {
        assertThatThrownBy(() -> {
                    try (StreamProducer producer = producer(1 << 20)) {
                        producer.sendAll(List.of(OutgoingRecord.of("a", "")));
                        calls.take().response.completeExceptionally(new SluiceException.TimedOut("no answer"));
                        producer.flush();
                    }
                })
                .isInstanceOf(SluiceException.TimedOut.class);
    }

    @Test
    void closingTheClientFailsForTheRecordsThatAreNotStored() throws InterruptedException {
        producer(1 << 20).sendAll(Collections.nCopies(3, OutgoingRecord.of("a", "")));
        calls.take().answerRuns(true, run("41", 1), run("", 2));

        assertThatThrownBy(() -> unfinished.close(Duration.ZERO)).hasMessageContaining("2 messages had no answer");
    }

    @Test
    void aResumedProducerSendsOnlyWhatItIsGivenAfterwards() throws InterruptedException {
        StreamProducer producer = producer(1 << 20);
        producer.sendAll(Collections.nCopies(501, OutgoingRecord.of("a", "")));
        calls.take().response.completeExceptionally(new SluiceException.TimedOut("no answer"));

        assertThatThrownBy(producer::flush).hasMessage("no answer");
        producer.resume();
        assertThatThrownBy(producer::flush).as("for another caller").hasMessage("no answer");
        producer.sendAll(List.of(OutgoingRecord.of("b", "")));

        assertThat(calls)
                .flatMap(call -> call.records)
                .map(PackedRecord::getPartitionKey)
                .containsExactly("b");
        calls.take().answer("");
        producer.close();
    }

    @Test
    void shardsWithOneLeaderShareACall() {
        producer(1 << 20).sendAll(List.of(OutgoingRecord.of("a", ""), OutgoingRecord.of("b", "")));
        assertThat(calls).map(call -> call.records.size()).containsExactly(2);
    }

    @Test
    void aSmallBatchWaitsForTheSmallCallToItsNodeAndSharesTheNext() throws InterruptedException {
        StreamProducer producer = producer(1 << 20, Long.MAX_VALUE);
        Stream.of("a", "b", "c").forEach(key -> producer.sendAll(List.of(OutgoingRecord.of(key, ""))));
        assertThat(calls).hasSize(1);

        calls.take().answer("");

        assertThat(calls).hasSize(1);
        assertThat(calls.take().records).map(PackedRecord::getPartitionKey).containsExactlyInAnyOrder("b", "c");
    }

    @Test
    void aLargeBatchWaitsForNoOtherShard() {
        StreamProducer producer = producer(1 << 20, Long.MAX_VALUE);
        producer.sendAll(List.of(OutgoingRecord.of("a", "")));
        producer.sendAll(List.of(OutgoingRecord.of("b", new byte[100_000])));
        assertThat(calls).map(Call::shard).containsExactly("low", "high");
    }

    @Test
    void batchesArePackedAndLargerWhileTheNodesPreferIt() throws InterruptedException {
        StreamProducer producer = producer(8 << 20);
        var results = producer.sendAll(Collections.nCopies(10_000, OutgoingRecord.of("a", "")));

        Call first = calls.take();
        first.answerRuns(true, run("4900001", 500));
        Call second = calls.take();
        int count = second.records.size();
        second.answerRuns(false, run("4900501", count - 600), run("", 600));
        Call throttled = calls.take();
        throttled.answerRuns(false, run("5000000", 600));
        Call last = calls.take();

        assertThat(List.of(first, second, throttled, last))
                .map(call -> call.packed + " " + call.records.size())
                .containsExactly("false 500", "true 8000", "true 600", "false 500");
        assertThat(Stream.of(0, 499, 500, 1_499, 500 + count - 1))
                .map(index -> results.get(index).join().sequenceNumber())
                .containsExactly("4900001", "4900500", "4900501", "4901500", "5000599");
    }

    @Test
    void onlyTheThrottledRecordsOfAChunkAreSentAgain() throws InterruptedException {
        var results = producer(1 << 20)
                .sendAll(Stream.of("1", "2", "3")
                        .map(text -> OutgoingRecord.of("a", text))
                        .toList());

        calls.take().answerRuns(true, run("41", 1), run("", 1), run("51", 1));
        Call again = calls.take();
        again.answerRuns(true, run("61", 1));

        assertThat(again.records).map(record -> record.getData().toStringUtf8()).containsExactly("2");
        assertThat(results).map(result -> result.join().sequenceNumber()).containsExactly("41", "61", "51");
    }

    /** Throttled if it has no sequence number. */
    private static PutRecordsRun run(String firstSequenceNumber, int count) {
        return PutRecordsRun.newBuilder()
                .setFirst(PutRecordsResultEntry.newBuilder()
                        .setSequenceNumber(firstSequenceNumber)
                        .setErrorCode(firstSequenceNumber.isEmpty() ? "ProvisionedThroughputExceededException" : ""))
                .setCount(count)
                .build();
    }

    private StreamProducer producer(int bufferBytes) {
        return producer(bufferBytes, 1);
    }

    private StreamProducer producer(int bufferBytes, long holdMillisMax) {
        BigInteger half = BigInteger.TWO.pow(127);
        BigInteger width = half.subtract(BigInteger.ONE);
        return new StreamProducer(
                List.of(
                        new ShardInfo("low", BigInteger.ZERO, width, List.of(), true),
                        new ShardInfo("high", half, half.add(width), List.of(), true)),
                bufferBytes,
                holdMillisMax,
                shard -> Optional.of("n1"),
                unfinished,
                (shard, records, packed) -> {
                    Call call = new Call(shard, RecordBatches.parse(records), packed, new CompletableFuture<>());
                    calls.add(call);
                    return call.response;
                });
    }
}
