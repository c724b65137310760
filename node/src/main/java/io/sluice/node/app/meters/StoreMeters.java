package io.sluice.node.app.meters;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.node.model.TabletId;
import io.sluice.node.storage.RocksStore;
import io.sluice.node.storage.StoreEngine;
import io.sluice.node.storage.StoreStats;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import org.rocksdb.TickerType;

/** Metrics of the state on disk: RocksDB counters per node, sizes per tablet. */
public final class StoreMeters {
    /** Counters for cache, stalls, write amplification and garbage; RocksDB has hundreds more. */
    private static final List<TickerType> TICKERS = List.of(
            TickerType.BLOCK_CACHE_HIT,
            TickerType.BLOCK_CACHE_MISS,
            TickerType.BLOOM_FILTER_USEFUL,
            TickerType.BYTES_READ,
            TickerType.BYTES_WRITTEN,
            TickerType.COMPACT_READ_BYTES,
            TickerType.COMPACT_WRITE_BYTES,
            TickerType.FLUSH_WRITE_BYTES,
            TickerType.STALL_MICROS,
            TickerType.BLOB_DB_BLOB_FILE_BYTES_WRITTEN,
            TickerType.BLOB_DB_GC_BYTES_RELOCATED);

    private static final String STORE_BYTES = "sluice.tablet.store";

    private final MeterRegistry registry;

    public StoreMeters(MeterRegistry registry, StoreEngine engine) {
        this.registry = registry;
        for (TickerType ticker : TICKERS) {
            FunctionCounter.builder(
                            "sluice.rocksdb."
                                    + ticker.name().toLowerCase(Locale.ROOT).replace('_', '.'),
                            engine,
                            counted -> counted.count(ticker))
                    .description("RocksDB ticker " + ticker + ", all tablets of the node")
                    .register(registry);
        }
        Gauge.builder("sluice.rocksdb.cache", engine, StoreEngine::cacheBytes)
                .baseUnit("bytes")
                .description("block cache in use, write buffers included")
                .register(registry);
    }

    /**
     * Registers the meters of a tablet's store; the caller removes the returned meters. A second store of the tablet,
     * such as a fetched snapshot, gets none.
     */
    public synchronized List<Meter> measure(TabletId tablet, RocksStore store) {
        if (registry.find(STORE_BYTES)
                        .tag("tablet", Integer.toString(tablet.value()))
                        .gauge()
                != null) {
            return List.of();
        }
        List<Meter> meters = new ArrayList<>();
        meters.add(bytes("overlay", tablet, store, StoreStats::overlayBytes));
        meters.add(bytes("memtable", tablet, store, StoreStats::memtableBytes));
        meters.add(bytes("sst", tablet, store, StoreStats::sstBytes));
        meters.add(bytes("blob", tablet, store, StoreStats::blobBytes));
        meters.add(bytes("segment", tablet, store, StoreStats::segmentBytes));
        meters.add(Gauge.builder("sluice.tablet.garbage", store, RocksStore::garbageBytes)
                .baseUnit("bytes")
                .tag("tablet", Integer.toString(tablet.value()))
                .description("deleted data that the blob and segment files of this replica still hold")
                .register(registry));
        meters.add(Gauge.builder("sluice.tablet.scrub.age", store, of -> of.scrubAgeMillis() / 1000.0)
                .baseUnit("seconds")
                .tag("tablet", Integer.toString(tablet.value()))
                .description("time since the scrub last completed a pass over the files of this replica")
                .register(registry));
        return meters;
    }

    public synchronized void remove(List<Meter> meters) {
        meters.forEach(registry::remove);
    }

    private Gauge bytes(String where, TabletId tablet, RocksStore store, ToDoubleFunction<StoreStats> figure) {
        return Gauge.builder(STORE_BYTES, store, of -> figure.applyAsDouble(of.stats()))
                .baseUnit("bytes")
                .tag("tablet", Integer.toString(tablet.value()))
                .tag("where", where)
                .description("rows of a tablet: in the heap, in write buffers, in tables, in blob and segment files")
                .register(registry);
    }
}
