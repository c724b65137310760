package io.sluice.node.storage.pack;

import com.google.protobuf.InvalidProtocolBufferException;
import io.sluice.record.v1.PackSlipRecord;
import java.util.function.Predicate;

/**
 * The live rows of a {@link Pack}. Deleting rows rewrites only this index.
 *
 * @param keys keys of the live rows
 * @param packedRows number of rows in the pack, including deleted ones
 * @param packedBytes bytes of these rows
 */
record PackIndex(PackKeys keys, int packedRows, int packedBytes) {
    /** Decodes the index of the pack stored at a key. */
    static PackIndex decode(byte[] at, byte[] bytes) throws InvalidProtocolBufferException {
        PackSlipRecord record = PackSlipRecord.parseFrom(bytes);
        return new PackIndex(
                PackKeys.decode(at, record.getRunsList()), record.getPackedRows(), record.getPackedBytes());
    }

    byte[] encode(byte[] at) {
        return PackSlipRecord.newBuilder()
                .setPackedRows(packedRows)
                .setPackedBytes(packedBytes)
                .addAllRuns(keys.runs(at))
                .build()
                .toByteArray();
    }

    boolean isEmpty() {
        return keys.isEmpty();
    }

    /** Key of the first live row. */
    byte[] first() {
        return keys.first();
    }

    /** Estimated bytes of the live rows, assuming that all rows have the same size. */
    long livingBytes() {
        return (long) packedBytes * keys.size() / packedRows;
    }

    /** Copy with only the rows whose keys match; the same object if all match. */
    PackIndex keep(Predicate<byte[]> wanted) {
        PackKeys kept = keys.keep(wanted);
        return kept == keys ? this : new PackIndex(kept, packedRows, packedBytes);
    }
}
