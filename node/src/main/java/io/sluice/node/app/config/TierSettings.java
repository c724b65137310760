package io.sluice.node.app.config;

import io.sluice.objects.ObjectStore;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Where the older records of streams go.
 *
 * @param location {@code s3://BUCKET/PREFIX}, or a directory that all nodes share; empty for none
 * @param s3Endpoint the URL of a compatible server; empty for AWS's own rules
 * @param deleteDelay how long objects outlive their records at least; backups hold theirs for longer
 * @param adoptedClusters ids of former clusters whose objects this one may delete
 */
public record TierSettings(String location, String s3Endpoint, Duration deleteDelay, List<String> adoptedClusters)
        implements Section {
    static final String LOCATION = "s3://[^/:@]+(/.*)?|/.*";
    static final String ENDPOINT = "|https?://[\\w.:\\[\\]-]+[\\w./-]*";

    public TierSettings {
        adoptedClusters = List.copyOf(adoptedClusters);
        RangeCheck.text("location", location, "|" + LOCATION, "s3://BUCKET/PREFIX or an absolute path");
        RangeCheck.text("s3Endpoint", s3Endpoint, ENDPOINT, "a URL such as https://s3.example.com");
        RangeCheck.range("deleteDelay", deleteDelay, "1s", "3650d");
    }

    static TierSettings defaults() {
        return new TierSettings("", "", Duration.ofDays(7), List.of());
    }

    public Optional<ObjectStore> openStore() {
        if (location.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(ObjectStore.open(
                location, Optional.of(s3Endpoint).filter(url -> !url.isEmpty()).map(URI::create)));
    }
}
