package io.sluice.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.node.command.Entry;
import io.sluice.node.machine.Effect;
import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.model.Format;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.LogPosition;
import io.sluice.node.raft.api.PiggybackedReceive;
import io.sluice.node.raft.api.RaftParts;
import io.sluice.node.raft.api.TabletListener;
import io.sluice.node.raft.api.TabletStore;
import io.sluice.node.state.Keys;
import io.sluice.node.state.tablet.AppliedRow;
import io.sluice.node.state.tablet.TabletTables;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class InstallerTest {
    private static final TabletId TABLET = new TabletId(1);
    private static final int LATER = Format.NEWEST + 1;

    private final ImageStores stores = new ImageStores();
    private final List<Throwable> fatal = new ArrayList<>();

    @Test
    void aCheckpointOfALaterFormatEndsTheNodeInsteadOfBeingFetchedAgain(@TempDir Path folder) throws IOException {
        Installer installer = new Installer(TABLET, parts(), Runnable::run);
        ReplicaStore own = new ReplicaStore(TABLET, stores);
        own.open(installer.openFolder(folder.resolve("state")).rows());

        var unused = installer.fetch(
                RaftPeerProto.newBuilder().setId(ByteString.copyFromUtf8("n2")).build(),
                TermIndex.valueOf(1, 1),
                own,
                () -> LogPosition.START);

        assertThat(fatal)
                .singleElement()
                .satisfies(thrown -> assertThat(thrown)
                        .hasMessageContaining(TABLET + ": cannot install a snapshot")
                        .hasMessageContaining("format " + LATER + " is required"));
    }

    private RaftParts parts() {
        return new RaftParts(
                tablet -> Machines.create(),
                stores,
                new Deaf(),
                (from, tablet, into, own, downloads) -> {
                    try (TabletStore rows = stores.open(tablet, into)) {
                        rows.write(Optional.empty(), tx -> {
                            tx.put(TabletTables.APPLIED, new Keys.Only(), new AppliedRow(1, 7, 1, LATER));
                            return true;
                        });
                        rows.flush();
                    }
                    return new LogPosition(1, 7);
                },
                () -> 0,
                new SimpleMeterRegistry(),
                fatal::add);
    }

    /** Hears nothing, for nothing is applied. */
    private static final class Deaf implements TabletListener {
        @Override
        public void leaderReady(TabletId tablet, long term) {}

        @Override
        public void leaderLost(TabletId tablet) {}

        @Override
        public void applied(TabletId tablet, List<Effect> effects, boolean leading) {}

        @Override
        public List<PiggybackedReceive> piggybackedReceives(TabletId tablet, List<Entry.Item> entry) {
            return List.of();
        }

        @Override
        public void installed(TabletId tablet) {}
    }
}
