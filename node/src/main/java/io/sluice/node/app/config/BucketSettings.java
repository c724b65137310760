package io.sluice.node.app.config;

import io.sluice.node.worker.firehose.bucket.Buckets;
import io.sluice.node.worker.firehose.bucket.DirectoryBucket;
import io.sluice.node.worker.firehose.bucket.S3Bucket;
import io.sluice.objects.S3Store;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A bucket of delivery streams and channels; {@code deploy/config/node.yaml} explains each key. */
public record BucketSettings(
        String name,
        String location,
        @Default("") String s3Endpoint,
        @Default("") String region,
        @Default("") String profile,
        @Default("") List<String> accounts)
        implements Section {
    public BucketSettings {
        accounts = List.copyOf(accounts);
        RangeCheck.text("name", name, Buckets.NAME, "letters, digits, dots, hyphens and underscores");
        RangeCheck.text("location", location, TierSettings.LOCATION, "s3://BUCKET/PREFIX or an absolute path");
        RangeCheck.text("s3Endpoint", s3Endpoint, TierSettings.ENDPOINT, "a URL such as https://s3.example.com");
        RangeCheck.text("region", region, "[a-z0-9-]{0,32}", "a region such as eu-west-1");
        accounts.forEach(account -> RangeCheck.text("accounts", account, "[0-9]{12}", "12 digits"));
    }

    Buckets.Configured open() {
        Optional<URI> endpoint =
                Optional.of(s3Endpoint).filter(url -> !url.isEmpty()).map(URI::create);
        return new Buckets.Configured(
                location.startsWith("/")
                        ? new DirectoryBucket(Path.of(location), false)
                        : new S3Bucket(() -> new S3Store(location, endpoint, region, profile)),
                accounts);
    }
}
