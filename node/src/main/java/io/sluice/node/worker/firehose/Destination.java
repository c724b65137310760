package io.sluice.node.worker.firehose;

import io.sluice.node.worker.firehose.bucket.Buckets;
import io.sluice.node.worker.firehose.format.ObjectFormat;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * One version of the settings of a delivery stream or a channel, ready for use. Thread-safe.
 *
 * @param batchBytes a batch ends with so much data
 * @param interval or when its oldest record has this age
 * @param endpoint gets the batches instead of {@code objects}
 */
public record Destination(
        long batchBytes,
        Duration interval,
        Processing processing,
        ObjectFormat format,
        Place objects,
        Place errors,
        Optional<HttpTarget> endpoint) {
    /** A bucket by its name, and the keys in it. */
    public record Place(String bucket, KeyTemplate keys) {}

    /** Throws unless the account may write to both places. */
    public void requireBuckets(Buckets buckets, String account) {
        List.of(objects, errors).forEach(place -> buckets.require(account, place.bucket()));
    }
}
