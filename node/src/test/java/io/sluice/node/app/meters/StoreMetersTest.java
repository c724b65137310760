package io.sluice.node.app.meters;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Meter;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.model.TabletId;
import io.sluice.node.storage.RocksStore;
import io.sluice.node.storage.StoreEngine;
import io.sluice.node.storage.rocks.StoreConfig;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

    /** A replica opens a fetched snapshot beside its own store. */
    @Test
    void closingASecondStoreOfATabletKeepsTheMetricsOfTheFirst(@TempDir Path dir) {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        TabletId tablet = new TabletId(1);
        try (StoreEngine engine = new StoreEngine(StoreConfig.defaults());
                RocksStore own = RocksStore.open(engine, dir.resolve("own"), Machines.TABLES);
                RocksStore fetched = RocksStore.open(engine, dir.resolve("fetched"), Machines.TABLES)) {
            StoreMeters meters = new StoreMeters(registry, engine);
            List<Meter> ofOwn = meters.measure(tablet, own);

            meters.remove(meters.measure(tablet, fetched));
            assertThat(registry.scrape()).contains("sluice_tablet_store_bytes", "sluice_tablet_scrub_age_seconds");

            meters.remove(ofOwn);
            assertThat(registry.scrape()).doesNotContain("sluice_tablet_");

            meters.measure(tablet, fetched);
            assertThat(registry.scrape()).contains("sluice_tablet_store_bytes");
        }
    }
}
