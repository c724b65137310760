package io.sluice.node.app.recovery;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import io.sluice.node.command.Command;
import io.sluice.node.machine.assembly.CutTablet;
import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.machine.assembly.TabletCuts;
import io.sluice.node.state.AllRows;
import io.sluice.node.state.Table;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.storage.RocksStore;
import io.sluice.node.storage.StoreEngine;
import io.sluice.node.storage.file.StoreFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A data tablet as all nodes of a restore in parts see it: a copy of its {@link TabletCuts#TABLES} from one moment.
 * Changes go to the tablet itself if this node has it, and are otherwise left to the node that does.
 */
final class TabletSummary implements CutTablet, AutoCloseable {
    private final RocksStore copy;
    private final Optional<ReplayedTablet> own;

    TabletSummary(StoreEngine engine, Path scratch, Optional<ReplayedTablet> own) throws IOException {
        StoreFiles.delete(scratch);
        this.copy = RocksStore.open(engine, Files.createDirectories(scratch), Machines.TABLES);
        this.own = own;
    }

    static void writeRows(ReplayedTablet tablet, OutputStream file) throws IOException {
        CodedOutputStream out = CodedOutputStream.newInstance(file);
        for (Table<?, ?> table : TabletCuts.TABLES) {
            tablet.read(view -> AllRows.visit(view, List.of(table), (id, key, row) -> {
                try {
                    out.writeBoolNoTag(true);
                    out.writeByteArrayNoTag(key);
                    out.writeByteArrayNoTag(row);
                    return true;
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }));
            out.writeBoolNoTag(false);
        }
        out.flush();
    }

    void loadRows(Path file) throws IOException {
        try (InputStream stream = Files.newInputStream(file)) {
            CodedInputStream in = CodedInputStream.newInstance(stream);
            for (Table<?, ?> table : TabletCuts.TABLES) {
                while (in.readBool()) {
                    put(table, in.readByteArray(), in.readByteArray());
                    in.resetSizeCounter();
                }
            }
        }
    }

    private <K extends Comparable<K>, V> void put(Table<K, V> table, byte[] key, byte[] row) {
        copy.write(tx -> {
            tx.put(table, table.keys().decode(key), table.rows().decode(row));
            return true;
        });
    }

    @Override
    public <R> R read(Function<View, R> read) {
        return copy.read(read);
    }

    @Override
    public void write(Consumer<Tx> write) {
        own.ifPresent(tablet -> tablet.write(write));
    }

    @Override
    public void apply(Command command) {
        own.ifPresent(tablet -> tablet.apply(command));
    }

    @Override
    public void close() {
        copy.close();
    }
}
