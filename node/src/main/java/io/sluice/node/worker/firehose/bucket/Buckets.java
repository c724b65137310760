package io.sluice.node.worker.firehose.bucket;

import io.sluice.node.api.stream.StreamErrors;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The buckets of this node, and who may write to them.
 *
 * @param directory has a folder for any other name, for the cluster's own account
 */
public record Buckets(Map<String, Configured> named, Optional<Path> directory, String clusterAccount) {
    public static final String NAME = "\\w[\\w.-]{0,254}";
    private static final Pattern ARN = Pattern.compile("arn:[\\w-]+:s3:::(" + NAME + ")");

    /** Without accounts, only the cluster's own may write. */
    public record Configured(Bucket bucket, List<String> accounts) {}

    public static String nameIn(String arn) {
        Matcher parts = ARN.matcher(arn);
        StreamErrors.require(
                parts.matches(),
                "A BucketARN has the form arn:aws:s3:::NAME, and the name begins with a letter or a digit.");
        return parts.group(1);
    }

    public Optional<Bucket> find(String account, String name) {
        Configured given = named.get(name);
        if (given == null) {
            return directory
                    .filter(any -> account.equals(clusterAccount))
                    .map(parent -> new DirectoryBucket(parent.resolve(name), true));
        }
        return Optional.of(given.bucket())
                .filter(any -> given.accounts().isEmpty()
                        ? account.equals(clusterAccount)
                        : given.accounts().contains(account));
    }

    /** The error does not tell whether another account has such a bucket. */
    public Bucket require(String account, String name) {
        return find(account, name)
                .orElseThrow(() -> StreamErrors.invalid("The account " + account + " has no bucket " + name
                        + ". The operator lists buckets in firehose.buckets."));
    }

    /** What fails together: a configured bucket, or all folders of the directory. */
    public String storeOf(String name) {
        return named.containsKey(name) ? name : "(directory)";
    }
}
