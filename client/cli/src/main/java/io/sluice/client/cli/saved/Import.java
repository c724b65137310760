package io.sluice.client.cli.saved;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Base64;

/**
 * One run of an import. Each message gets an idempotency key from its content and its source, and never from its
 * place, so a run after a mended line has the same keys. Equal messages without a source are numbered.
 */
final class Import implements JsonRecords.Listener {
    private static final int HASH_BYTES = 15;

    private final ImportTarget target;
    private final ImportBatches batches;
    private final String label;
    private final InstantSource clock;
    private final Occurrences occurrences = new Occurrences();
    private long expired;

    /** @param label runs with different labels share no key */
    Import(ImportTarget target, ImportBatches batches, String label, InstantSource clock) {
        this.target = target;
        this.batches = batches;
        this.label = label;
        this.clock = clock;
    }

    /** Sends all messages, or those before the first bad record. */
    void run(String name, InputStream in) throws IOException {
        try (occurrences) {
            JsonRecords.read(name, in, this);
        } finally {
            // If this fails too, its cause lies earlier in the input, and is the one to tell.
            batches.flush();
        }
    }

    @Override
    public void accept(JsonNode record, long line) throws IOException {
        long nowMillis = clock.millis();
        SavedMessage message = SavedMessage.of(record, nowMillis);
        String key = key(message);
        if (target.hasExpired(message, nowMillis)) {
            expired++;
        } else {
            batches.add(target.entry(message, key, nowMillis), message.sizeBytes(), line);
        }
    }

    @Override
    public void idle() throws IOException {
        batches.flush();
    }

    long expired() {
        return expired;
    }

    private String key(SavedMessage message) throws IOException {
        HashCode digest = message.digest();
        HashCode key = Hashing.sha256()
                .newHasher()
                .putBytes(digest.asBytes())
                .putLong(message.source().isEmpty() ? occurrences.add(digest.asLong()) : 0)
                .putString(label, StandardCharsets.UTF_8)
                .hash();
        // Keys that rise are stored side by side, so that a node seldom rewrites the older ones.
        return Long.toString(message.sentMillis(), Character.MAX_RADIX)
                + Base64.getUrlEncoder().encodeToString(Arrays.copyOf(key.asBytes(), HASH_BYTES));
    }
}
