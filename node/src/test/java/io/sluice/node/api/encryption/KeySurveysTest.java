package io.sluice.node.api.encryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletReply;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.Format;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.EncryptionKeys;
import io.sluice.node.model.catalog.KnownTablet;
import io.sluice.node.model.catalog.Placement;
import io.sluice.node.model.catalog.Relocation;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class KeySurveysTest {
    private static final CatalogReply.Cluster CLUSTER = new CatalogReply.Cluster(
            "c",
            "s",
            List.of(),
            List.of(new KnownTablet(new TabletId(1), true, List.of(), 0)),
            List.of(),
            false,
            Placement.INITIAL,
            EncryptionKeys.NONE);

    /** The catalog's answers, in order. */
    private final Deque<Relocation> relocations = new ArrayDeque<>();

    private final KeySurveys surveys = new KeySurveys(new EmptyTablets());

    /** Its rows could have passed from a tablet that was still to be read to one that was done. */
    @Test
    void aSurveyDuringWhichAQueueHasRelocatedDoesNotCount() {
        relocations.addAll(
                List.of(relocation(1, Relocation.State.COMPLETED), relocation(2, Relocation.State.COMPLETED)));
        assertThatThrownBy(() -> surveys.complete(CLUSTER)).hasMessageContaining("begins again");

        relocations.add(relocation(3, Relocation.State.RUNNING));
        assertThatThrownBy(() -> surveys.complete(CLUSTER)).hasMessageContaining("begins again");

        relocations.addAll(Collections.nCopies(2, relocation(3, Relocation.State.COMPLETED)));
        assertThat(surveys.complete(CLUSTER).keys()).isEmpty();
    }

    private static Relocation relocation(long number, Relocation.State state) {
        ResourceName name = new ResourceName(ResourceKind.QUEUE, "0", "q");
        return new Relocation(number, new ResourceId(1), name, new TabletId(1), new TabletId(2), 0, state, "");
    }

    private final class EmptyTablets implements Router {
        @Override
        public CompletableFuture<Reply> query(TabletId tablet, Query query, long deadlineNanos) {
            return CompletableFuture.completedFuture(
                    query instanceof CatalogQuery.GetRelocation
                            ? new CatalogReply.LastRelocation(Optional.of(relocations.remove()))
                            : new TabletReply.KeyUses(List.of(), 0, -1, Bytes.EMPTY));
        }

        @Override
        public int format(TabletId tablet) {
            return Format.NEWEST;
        }

        @Override
        public CompletableFuture<Reply> execute(
                TabletId tablet, RequestId requestId, Command command, long deadlineNanos, OptionalLong waitMillis) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Optional<CatalogReply.Placed> known(ResourceName name) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletableFuture<Reply> locate(ResourceName name, long deadlineNanos) {
            throw new UnsupportedOperationException();
        }

        @Override
        public TabletId decoyTablet(ResourceName name) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Optional<NodeId> leaderOf(TabletId tablet) {
            throw new UnsupportedOperationException();
        }
    }
}
