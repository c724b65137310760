package io.sluice.node.storage.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

class DiskRoomTest {
    private final RocksDBException full =
            new RocksDBException("full", new Status(Status.Code.IOError, Status.SubCode.NoSpace, "no space"));

    private final DiskRoom room = new DiskRoom();

    @Test
    void aWriteThatFindsNoSpaceIsRepeated() throws Exception {
        List<Integer> tries = new ArrayList<>();

        room.await(() -> {
            tries.add(tries.size());
            if (tries.size() < 3) {
                throw full;
            }
        });

        assertThat(tries).hasSize(3);
    }

    @Test
    void otherFailuresAndThoseOfAStoreThatClosesAreThrown() {
        RocksDBException other = new RocksDBException("corrupt");
        assertThatThrownBy(() -> room.await(() -> {
                    throw other;
                }))
                .isSameAs(other);

        room.stopWaiting();
        assertThatThrownBy(() -> room.await(() -> {
                    throw full;
                }))
                .isSameAs(full);
    }
}
