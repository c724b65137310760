package io.sluice.node.app.config;

import io.sluice.node.worker.firehose.bucket.Buckets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Where delivery streams and channels may write.
 *
 * @param directory has a folder for each bucket that is not listed; empty for none
 */
public record FirehoseSettings(List<BucketSettings> buckets, String directory) implements Section {
    public FirehoseSettings {
        buckets = List.copyOf(buckets);
        RangeCheck.holds(
                buckets.stream().map(BucketSettings::name).distinct().count() == buckets.size(),
                "buckets",
                "a name appears twice");
    }

    static FirehoseSettings defaults() {
        return new FirehoseSettings(List.of(), "");
    }

    public Buckets open(String clusterAccount) {
        return new Buckets(
                buckets.stream().collect(Collectors.toMap(BucketSettings::name, BucketSettings::open)),
                Optional.of(directory)
                        .filter(path -> !path.isEmpty())
                        .map(path -> Path.of(path).toAbsolutePath()),
                clusterAccount);
    }

    /** Tenants choose the keys, so no bucket may contain the cluster's own files or lie among them. */
    void requireApartFrom(String key, String location) {
        buckets.forEach(bucket -> RangeCheck.holds(
                !overlap(bucket.location(), location),
                "firehose.buckets",
                "the location of " + bucket.name() + " overlaps " + key));
        RangeCheck.holds(!overlap(directory, location), "firehose.directory", "overlaps " + key);
    }

    private static boolean overlap(String one, String other) {
        return !one.isEmpty()
                && !other.isEmpty()
                && (folder(one).startsWith(folder(other)) || folder(other).startsWith(folder(one)));
    }

    /** Links are not followed, because a mount that hangs must not keep the node from starting. */
    private static String folder(String location) {
        return ((location.startsWith("s3://")
                                ? location
                                : Path.of(location).toAbsolutePath().normalize()) + "/")
                .replaceAll("/+", "/");
    }
}
