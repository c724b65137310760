package io.sluice.client.fake;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.sluice.api.v1.GetRecordsRequest;
import io.sluice.api.v1.GetRecordsResponse;
import io.sluice.api.v1.GetShardIteratorRequest;
import io.sluice.api.v1.GetShardIteratorResponse;
import io.sluice.api.v1.HashKeyRange;
import io.sluice.api.v1.ListShardsRequest;
import io.sluice.api.v1.ListShardsResponse;
import io.sluice.api.v1.PackedRecord;
import io.sluice.api.v1.PackedRecords;
import io.sluice.api.v1.Shard;
import io.sluice.api.v1.StreamServiceGrpc.StreamServiceImplBase;
import java.util.List;

/** A stream whose shards each hold the records numbered 0 to 2, and answer with one at a time. */
public final class FakeStreamService extends StreamServiceImplBase {
    public static final List<String> SHARDS = List.of("a", "b", "c");

    private static final int RECORDS = 3;

    private final boolean readsSeveralShards;

    /** Iterators of earlier generations have expired. */
    private int generation;

    /** Without {@code readsSeveralShards} a response has room for the first iterator only. */
    public FakeStreamService(boolean readsSeveralShards) {
        this.readsSeveralShards = readsSeveralShards;
    }

    public synchronized void expireIterators() {
        generation++;
    }

    @Override
    public void listShards(ListShardsRequest request, StreamObserver<ListShardsResponse> observer) {
        var anyRange = HashKeyRange.newBuilder().setStartingHashKey("0").setEndingHashKey("0");
        var response = ListShardsResponse.newBuilder();
        SHARDS.forEach(
                id -> response.addShards(Shard.newBuilder().setShardId(id).setHashKeyRange(anyRange)));
        observer.onNext(response.build());
        observer.onCompleted();
    }

    @Override
    public synchronized void getShardIterator(
            GetShardIteratorRequest request, StreamObserver<GetShardIteratorResponse> observer) {
        int next = switch (request.getShardIteratorType()) {
            case "AFTER_SEQUENCE_NUMBER" -> Integer.parseInt(request.getStartingSequenceNumber()) + 1;
            case "LATEST" -> RECORDS;
            default -> 0;
        };
        observer.onNext(GetShardIteratorResponse.newBuilder()
                .setShardIterator(iterator(request.getShardId(), next))
                .build());
        observer.onCompleted();
    }

    @Override
    public synchronized void getRecords(GetRecordsRequest request, StreamObserver<GetRecordsResponse> observer) {
        if (!request.getShardIterator().endsWith(" " + generation)) {
            observer.onError(Refusals.coded(Status.INVALID_ARGUMENT, "ExpiredIteratorException", "Iterator expired."));
            return;
        }
        GetRecordsResponse.Builder response = page(request.getShardIterator());
        if (readsSeveralShards) {
            request.getMoreShardIteratorsList().forEach(iterator -> response.addMoreShards(page(iterator)));
        }
        observer.onNext(response.build());
        observer.onCompleted();
    }

    private GetRecordsResponse.Builder page(String iterator) {
        String[] words = iterator.split(" ");
        int next = Integer.parseInt(words[1]);
        var page = GetRecordsResponse.newBuilder();
        if (next < RECORDS) {
            var record = PackedRecords.newBuilder().addRecords(PackedRecord.getDefaultInstance());
            page.addBatchesBuilder()
                    .setFirstSequenceNumber(words[1])
                    .setRecords(record.build().toByteString());
        }
        return page.setNextShardIterator(iterator(words[0], next + page.getBatchesCount()));
    }

    private String iterator(String shard, int next) {
        return shard + " " + next + " " + generation;
    }
}
