package io.sluice.node.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.reflect.Reflection;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class RelocationCatalogTest {
    private static final Reply NOT_READY = new Reply.Rejected(RejectionCode.NOT_READY);

    private final List<TabletId> checked = new ArrayList<>();

    @Test
    void aTargetThatBecomesUnavailableDuringItsCheckIsChosenAnew() {
        Reply recorded = new CatalogReply.LastRelocation(Optional.empty());

        assertThat(begin(target(4), NOT_READY, target(5), recorded)).isEqualTo(recorded);
        assertThat(checked).containsExactly(new TabletId(4), new TabletId(5));
    }

    @Test
    void aRelocationIsRefusedIfNoTargetIsLeft() {
        assertThat(begin(target(4), NOT_READY, NOT_READY)).isEqualTo(NOT_READY);
        assertThat(checked).containsExactly(new TabletId(4));
    }

    private static Reply target(int tablet) {
        return new CatalogReply.RelocationTarget(new TabletId(tablet));
    }

    /** Begins a relocation at a catalog that gives these replies in turn. */
    private Reply begin(Reply... replies) {
        Iterator<Reply> next = List.of(replies).iterator();
        Router router = Reflection.newProxy(Router.class, (_, _, _) -> CompletableFuture.completedFuture(next.next()));
        var ask = new CatalogCommand.BeginRelocation(new ResourceId(1), false, Optional.empty(), OptionalLong.empty());
        return new RelocationCatalog(router).begin(ask, this::check, 0).join();
    }

    private CompletableFuture<Long> check(TabletId target) {
        checked.add(target);
        return CompletableFuture.completedFuture(0L);
    }
}
