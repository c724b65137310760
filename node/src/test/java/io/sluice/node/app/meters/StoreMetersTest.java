package io.sluice.node.app.meters;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.sluice.node.storage.StoreEngine;
import io.sluice.node.storage.rocks.StoreConfig;
import org.junit.jupiter.api.Test;

class StoreMetersTest {
    /** A node stops its HTTP port last: what is measured then must not reach for native memory that is freed. */
    @Test
    void metricsCanBeReadWhenTheStorageIsClosed() {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        StoreEngine engine = new StoreEngine(StoreConfig.defaults());
        StoreMeters meters = new StoreMeters(registry, engine);
        assertThat(registry.scrape()).contains("sluice_rocksdb_cache_bytes");

        engine.close();

        assertThat(registry.scrape()).contains("sluice_rocksdb_cache_bytes 0.0", "sluice_rocksdb_bytes_read_total");
        assertThat(meters).isNotNull();
    }
}
