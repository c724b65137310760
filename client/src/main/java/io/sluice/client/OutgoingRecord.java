package io.sluice.client;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * A record to put. Its bytes are not copied: do not change them before the call has ended.
 *
 * @param partitionKey records with the same key go to the same shard
 * @param explicitHashKey chooses the shard instead of the key's hash, unless it is empty
 */
public record OutgoingRecord(String partitionKey, ByteBuffer data, String explicitHashKey) {
    public static OutgoingRecord of(String partitionKey, byte[] data) {
        return new OutgoingRecord(partitionKey, ByteBuffer.wrap(data), "");
    }

    /** A record of text in UTF-8. */
    public static OutgoingRecord of(String partitionKey, String text) {
        return of(partitionKey, text.getBytes(StandardCharsets.UTF_8));
    }
}
