package io.sluice.node.app.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.node.worker.firehose.bucket.Buckets;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FirehoseSettingsTest {
    @ParameterizedTest
    @CsvSource({
        "/srv, dataDir",
        "/srv/lake/../data/x, dataDir",
        "s3://b, tier.location",
        "s3://b//tier/x, tier.location"
    })
    void aBucketMayNotOverlapTheClustersFiles(String location, String key) {
        assertThatThrownBy(() -> load(location)).hasMessageContaining("lake overlaps " + key);
    }

    @Test
    void withoutAccountsABucketIsTheClustersOwn() {
        Buckets buckets = load("/srv/data-lake").firehose().open("own");
        assertThat(buckets.find("own", "lake")).isPresent();
        assertThat(buckets.find("other", "lake")).isEmpty();
        assertThat(buckets.find("own", "unlisted")).isEmpty();
    }

    private static NodeConfig load(String location) {
        return new ConfigLoader(Map.of(
                        "SLUICE_DATA_DIR",
                        "/srv/data",
                        "SLUICE_TIER_LOCATION",
                        "s3://b/tier",
                        "SLUICE_FIREHOSE_BUCKETS",
                        "[{name: lake, location: '" + location + "'}]"))
                .load(Optional.empty());
    }
}
