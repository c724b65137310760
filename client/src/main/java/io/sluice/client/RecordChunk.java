package io.sluice.client;

import com.google.protobuf.ByteString;
import io.sluice.api.v1.PackedRecord;
import io.sluice.api.v1.PackedRecords;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Records for one shard that wait in a producer. They are packed when they are sent, while they are in the processor's
 * cache, and leave the collector few objects. Joined chunks are an encoded {@link PackedRecords} again.
 *
 * @param results one for each record
 * @param bytes what they take of the producer's buffer
 */
record RecordChunk(ByteString packed, List<CompletableFuture<RecordId>> results, int bytes) {
    private static final int RECORD_OVERHEAD_BYTES = 128;

    /** A chunk that is larger than the buffer takes all of it. */
    static RecordChunk of(List<OutgoingRecord> records, int bufferBytes) {
        List<CompletableFuture<RecordId>> results = new ArrayList<>(records.size());
        long bytes = 0;
        for (OutgoingRecord record : records) {
            results.add(new CompletableFuture<>());
            bytes += bytes(record);
        }
        return new RecordChunk(RecordBatches.pack(records), results, (int) Math.min(bufferBytes, bytes));
    }

    /** More than the record's encoded size. */
    static long bytes(OutgoingRecord record) {
        return record.data().remaining() + 3L * record.partitionKey().length() + RECORD_OVERHEAD_BYTES;
    }

    static int bytes(List<RecordChunk> chunks) {
        return chunks.stream().mapToInt(RecordChunk::bytes).sum();
    }

    static int count(List<RecordChunk> chunks) {
        return chunks.stream().mapToInt(RecordChunk::count).sum();
    }

    static ByteString join(List<RecordChunk> chunks) {
        return ByteString.copyFrom(chunks.stream().map(RecordChunk::packed).toList());
    }

    /** Cuts a list with an element for each record into one list for each chunk. */
    static <T extends @Nullable Object> List<List<T>> split(List<T> all, List<RecordChunk> chunks) {
        List<List<T>> parts = new ArrayList<>(chunks.size());
        int from = 0;
        for (RecordChunk chunk : chunks) {
            parts.add(all.subList(from, from + chunk.count()));
            from += chunk.count();
        }
        return parts;
    }

    int count() {
        return results.size();
    }

    /** The records whose id is null, if there are any. They keep all of this chunk's share of the buffer. */
    Optional<RecordChunk> notStored(List<@Nullable RecordId> ids) {
        if (!ids.contains(null)) {
            return Optional.empty();
        }
        List<PackedRecord> records = RecordBatches.parse(packed);
        PackedRecords.Builder left = PackedRecords.newBuilder();
        List<CompletableFuture<RecordId>> open = new ArrayList<>();
        for (int i = 0; i < count(); i++) {
            if (ids.get(i) == null) {
                left.addRecords(records.get(i));
                open.add(results.get(i));
            }
        }
        return Optional.of(new RecordChunk(left.build().toByteString(), open, bytes));
    }

    /** Completes the results whose id is not null. */
    void complete(List<@Nullable RecordId> ids) {
        for (int i = 0; i < count(); i++) {
            RecordId id = ids.get(i);
            if (id != null) {
                results.get(i).complete(id);
            }
        }
    }

    void fail(RuntimeException cause) {
        results.forEach(result -> result.completeExceptionally(cause));
    }
}
