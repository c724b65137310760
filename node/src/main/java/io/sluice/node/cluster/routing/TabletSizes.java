package io.sluice.node.cluster.routing;

import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletQuery;
import io.sluice.node.command.TabletReply;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.quota.ResourceSize;
import io.sluice.node.model.quota.SizePosition;
import io.sluice.node.raft.api.ProposeFailure;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/** Reads the sizes of a tablet's resources, page by page, through a function that queries that tablet. */
public final class TabletSizes {
    private TabletSizes() {}

    /** What one resource stores on the tablet; empty figures if it has nothing there. */
    public static CompletableFuture<ResourceSize> of(
            ResourceId resource, Function<Query, CompletableFuture<Reply>> tablet) {
        return sum(resource, SizePosition.FIRST, tablet);
    }

    /** Passes on all parts of all resources, and returns the number of pages. Blocks. */
    public static int forEach(Function<Query, Optional<Reply>> tablet, Consumer<ResourceSize> part) {
        int pages = 0;
        for (Optional<SizePosition> next = Optional.of(SizePosition.FIRST); next.isPresent(); pages++) {
            TabletReply.Sizes page =
                    (TabletReply.Sizes) tablet.apply(new TabletQuery.Sizes(next.get(), Optional.empty()))
                            .orElseThrow(() -> ProposeFailure.unknown("the tablet does not answer"));
            page.sizes().forEach(part);
            next = page.next();
        }
        return pages;
    }

    private static CompletableFuture<ResourceSize> sum(
            ResourceId resource, SizePosition from, Function<Query, CompletableFuture<Reply>> tablet) {
        return tablet.apply(new TabletQuery.Sizes(from, Optional.of(resource))).thenCompose(reply -> {
            TabletReply.Sizes page = (TabletReply.Sizes) reply;
            ResourceSize size = page.sizes().stream().reduce(ResourceSize.EMPTY, ResourceSize::plus);
            return page.next()
                    .map(next -> sum(resource, next, tablet)
                            .thenApply(rest -> rest.messages() == 0 ? size : size.plus(rest)))
                    .orElseGet(() -> CompletableFuture.completedFuture(size));
        });
    }
}
