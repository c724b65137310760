package io.sluice.node.app;

import io.micrometer.core.instrument.Meter;
import io.sluice.node.app.meters.StoreMeters;
import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.TabletStore;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.storage.RocksStore;
import io.sluice.node.storage.StoreEngine;
import io.sluice.node.storage.buffer.EntryLocation;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Adapts {@link RocksStore} to the interface that the raft layer expects. */
final class RocksTabletStore implements TabletStore {
    private final RocksStore store;
    private final Runnable closed;

    private RocksTabletStore(RocksStore store, Runnable closed) {
        this.store = store;
        this.closed = closed;
    }

    /** Opens stores with this engine. Replicas get meters; copies that are opened to be read do not. */
    static TabletStore.Opener opener(StoreEngine engine, StoreMeters meters, StoreRepair repair) {
        return new TabletStore.Opener() {
            @Override
            public TabletStore open(TabletId tablet, Path directory) {
                RocksStore store = RocksStore.open(engine, directory, Machines.TABLES);
                List<Meter> measured = meters.measure(tablet, store);
                repair.add(tablet, store);
                return new RocksTabletStore(store, () -> {
                    repair.remove(store);
                    meters.remove(measured);
                });
            }

            @Override
            public TabletStore openToRead(TabletId tablet, Path directory) {
                return new RocksTabletStore(RocksStore.openToRead(engine, directory, Machines.TABLES), () -> {});
            }
        };
    }

    @Override
    public <R> R write(Optional<EntryLocation> location, Function<Tx, R> entry) {
        return location.isPresent() ? store.write(location.get(), entry) : store.write(entry);
    }

    @Override
    public <R> R read(Function<View, R> read) {
        return store.read(read);
    }

    @Override
    public <R> R scan(Function<View, R> read) {
        return store.scan(read);
    }

    @Override
    public void flush() {
        store.flush();
    }

    @Override
    public void checkpoint(Path directory) {
        store.checkpoint(directory);
    }

    @Override
    public void close() {
        closed.run();
        store.close();
    }
}
