package io.sluice.node.app.recovery;

import io.sluice.api.v1.LogEntry;
import io.sluice.node.api.encryption.PayloadCipher;
import io.sluice.node.command.Command;
import io.sluice.node.command.Entry;
import io.sluice.node.command.codec.BytesCodec;
import io.sluice.node.command.codec.EntryCodec;
import io.sluice.node.edge.queue.browse.PayloadFilters;
import io.sluice.node.machine.Machine;
import io.sluice.node.machine.assembly.CutTablet;
import io.sluice.node.machine.assembly.LaterCut;
import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.machine.assembly.TabletCuts;
import io.sluice.node.model.Generation;
import io.sluice.node.model.RequestId;
import io.sluice.node.raft.ReplicaGenerations;
import io.sluice.node.raft.StoredReplica;
import io.sluice.node.raft.api.LogPosition;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.storage.RocksStore;
import io.sluice.node.storage.StoreEngine;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A tablet's rows and rules outside of Raft. */
final class ReplayedTablet implements CutTablet, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ReplayedTablet.class);
    private static final int ENTRIES_PER_LINE = 10_000;

    private final StoredReplica replica;
    private final RocksStore store;
    private final Machine machine = Machines.create(new PayloadFilters(new PayloadCipher()));

    /** Index of the first entry that was not replayed. */
    private long next;

    ReplayedTablet(StoredReplica replica, StoreEngine engine) throws IOException {
        this.replica = replica;
        this.store = RocksStore.open(engine, replica.rows(), Machines.TABLES);
    }

    /** Applies the log up to an index or a time, whichever comes first. */
    void replay(Path log, long cutIndex, long untilMillis) throws IOException {
        Machine.Applied applied = read(machine::applied);
        next = applied.term() == 0 ? 0 : applied.index() + 1;
        write(machine::open);
        try (InputStream in = open(log)) {
            for (LogEntry logged = nextOf(in); logged != null && logged.getIndex() <= cutIndex; logged = nextOf(in)) {
                if (logged.getIndex() > next) {
                    throw new IOException(log + " lacks entry " + next);
                }
                Entry entry = decode(logged);
                if (entry.stampMillis() > untilMillis) {
                    return;
                }
                replay(logged, entry);
            }
        }
        if (next <= cutIndex) {
            throw new IOException(log + " ends before entry " + next);
        }
    }

    private void replay(LogEntry logged, Entry entry) {
        if (logged.getData().isEmpty()) {
            write(tx -> machine.skip(tx, logged.getTerm(), logged.getIndex()));
        } else {
            store.write(tx -> machine.apply(tx, logged.getTerm(), logged.getIndex(), entry));
        }
        if (++next % ENTRIES_PER_LINE == 0) {
            LOG.info(
                    "replaying tablet={} index={} time={}",
                    replica.tablet(),
                    next,
                    Instant.ofEpochMilli(read(machine::applied).millis()));
        }
    }

    /** The log time of the last entry. */
    long millis() {
        return read(machine::applied).millis();
    }

    int generation() {
        return Generation.of(read(machine::applied).term());
    }

    /** Makes empty rows those with which a generation begins. */
    void begin(int generation) {
        next = store.write(tx -> ReplicaGenerations.begin(machine, tx, generation))
                        .index()
                + 1;
    }

    /** Replays up to the {@link LaterCut}, as far as the log goes. Returns whether there was anything to replay. */
    boolean advance(Path log, TabletCuts cuts) throws IOException {
        LaterCut later = new LaterCut(cuts, replica.tablet());
        readRest(log, later::read);
        long before = next;
        try (InputStream in = open(log)) {
            for (LogEntry logged = nextOf(in);
                    logged != null
                            && logged.getIndex() == next
                            && next <= later.index().orElse(-1);
                    logged = nextOf(in)) {
                replay(logged, decode(logged));
            }
        }
        return next > before;
    }

    /** Passes on the commands after the cut, each with the index of its entry. */
    void readRest(Path log, BiConsumer<Long, Command> consumer) throws IOException {
        try (InputStream in = open(log)) {
            for (LogEntry logged = nextOf(in); logged != null; logged = nextOf(in)) {
                for (Entry.Item item : decode(logged).items()) {
                    consumer.accept(logged.getIndex(), item.command());
                }
            }
        }
    }

    /** Flushes the rows, and makes them a replica that Raft can start. */
    void finish() throws IOException {
        store.flush();
        Machine.Applied applied = read(machine::applied);
        replica.seed(new LogPosition(applied.term(), applied.index()));
        LOG.info(
                "restored tablet={} index={} time={}",
                replica.tablet(),
                next - 1,
                Instant.ofEpochMilli(applied.millis()));
    }

    static Entry decode(LogEntry logged) {
        return EntryCodec.decode(BytesCodec.slice(logged.getData()));
    }

    private static InputStream open(Path log) throws IOException {
        return Files.exists(log) ? new BufferedInputStream(Files.newInputStream(log)) : InputStream.nullInputStream();
    }

    private @Nullable LogEntry nextOf(InputStream in) throws IOException {
        LogEntry logged;
        do {
            logged = LogEntry.parseDelimitedFrom(in);
        } while (logged != null && logged.getIndex() < next);
        return logged;
    }

    @Override
    public <R> R read(Function<View, R> read) {
        return store.read(read);
    }

    @Override
    public void write(Consumer<Tx> write) {
        store.write(tx -> {
            write.accept(tx);
            return true;
        });
    }

    @Override
    public void apply(Command command) {
        Machine.Applied last = read(machine::applied);
        Entry entry = new Entry(last.millis(), List.of(new Entry.Item(RequestId.NONE, command)));
        store.write(tx -> machine.apply(tx, Math.max(1, last.term()), last.index() + 1, entry));
    }

    @Override
    public void close() {
        store.close();
    }
}
