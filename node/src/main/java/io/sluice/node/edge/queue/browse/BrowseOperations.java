package io.sluice.node.edge.queue.browse;

import io.sluice.api.v1.BrowseMessagesRequest;
import io.sluice.api.v1.BrowseMessagesResponse;
import io.sluice.api.v1.SearchMessagesRequest;
import io.sluice.api.v1.SearchMessagesResponse;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.Validated;
import io.sluice.node.api.encryption.PayloadCipher;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.edge.queue.routing.QueueAddresses;
import io.sluice.node.edge.queue.routing.QueueErrors;
import io.sluice.node.edge.queue.routing.QueueRouting;
import io.sluice.node.model.Limits;
import io.sluice.node.model.queue.browse.BrowseCursor;
import io.sluice.node.model.queue.browse.BrowseFilter;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** Reads messages without receiving them: all in pages, or those that match an expression. */
public final class BrowseOperations {
    private static final int RESULTS_DEFAULT = 20;
    private static final int NEWEST_MAX = 1_000_000;
    private static final int BODY_BYTES_DEFAULT = 256 << 10;
    private static final int BODY_BYTES_MAX = 1 << 20;

    private final QueueRouting routing;
    private final BrowsedMessages views;

    public BrowseOperations(QueueRouting routing, QueueAddresses addresses, PayloadCipher cipher) {
        this.routing = routing;
        this.views = new BrowsedMessages(addresses, routing.messageIds(), cipher);
    }

    /** The parameters that both operations share. */
    private record Asked(
            io.sluice.api.v1.BrowseFilter filter,
            String expression,
            int resultsMax,
            String cursor,
            OptionalLong newest,
            int bodyBytesMax,
            int scannedMax,
            String endCursor) {}

    public CompletableFuture<BrowseMessagesResponse> browse(ApiCall call, BrowseMessagesRequest request) {
        Asked asked = new Asked(
                request.getFilter(),
                "",
                request.hasMaxResults() ? request.getMaxResults() : RESULTS_DEFAULT,
                request.getCursor(),
                request.hasNewest() ? OptionalLong.of(request.getNewest()) : OptionalLong.empty(),
                request.hasBodyBytesMax() ? request.getBodyBytesMax() : BODY_BYTES_DEFAULT,
                Limits.BROWSE_SCANNED_MAX,
                request.getEndCursor());
        return routing.locate(call, request.getQueueUrl())
                .thenCompose(queue -> read(call, queue, asked).thenApply(seen -> {
                    BrowseMessagesResponse.Builder page = BrowseMessagesResponse.newBuilder()
                            .setCursor(BrowseCursors.of(queue.id(), seen.next()))
                            .setMore(seen.more())
                            .setScanned(seen.scanned())
                            .setAtMillis(seen.atMillis());
                    seen.messages().forEach(one -> page.addMessages(views.show(queue, one, asked.bodyBytesMax())));
                    return page.build();
                }));
    }

    public CompletableFuture<SearchMessagesResponse> search(ApiCall call, SearchMessagesRequest request) {
        Asked asked = new Asked(
                request.getFilter(),
                request.getExpression(),
                request.hasMaxResults() ? request.getMaxResults() : RESULTS_DEFAULT,
                request.getCursor(),
                request.hasNewest() ? OptionalLong.of(request.getNewest()) : OptionalLong.empty(),
                request.hasBodyBytesMax() ? request.getBodyBytesMax() : BODY_BYTES_DEFAULT,
                request.hasMaxScanned() ? request.getMaxScanned() : Limits.BROWSE_SCANNED_MAX,
                request.getEndCursor());
        // Compiled only to report errors to the caller; the tablet's leader compiles its own copy.
        return MessageExpression.of(request.getExpression())
                .then(compiled -> request.getFilter().getAsOfMillis() == 0
                        ? Validated.good(compiled)
                        : Selections.withoutState(request.getFilter(), compiled))
                .compose(unused -> routing.locate(call, request.getQueueUrl()))
                .thenCompose(queue -> read(call, queue, asked).thenApply(seen -> {
                    SearchMessagesResponse.Builder page = SearchMessagesResponse.newBuilder()
                            .setCursor(BrowseCursors.of(queue.id(), seen.next()))
                            .setMore(seen.more())
                            .setScanned(seen.scanned())
                            .setFailed(seen.failed())
                            .setAtMillis(seen.atMillis());
                    seen.messages().forEach(one -> page.addMessages(views.show(queue, one, asked.bodyBytesMax())));
                    return page.build();
                }));
    }

    private CompletableFuture<QueueReply.Browsed> read(ApiCall call, LocatedResource queue, Asked asked) {
        return bounds(asked)
                .then(unused -> BrowseCursors.read(asked.cursor(), queue.id()))
                .then(cursor -> Selections.filter(routing.messageIds(), asked.filter(), asked.expression())
                        .then(filter -> query(queue, asked, cursor, filter)))
                .compose(query -> routing.query(call, queue.tablet(), query))
                .thenApply(reply -> QueueRouting.expect(QueueReply.Browsed.class, reply, queue.name()));
    }

    private static Validated<QueueQuery.Browse> query(
            LocatedResource queue, Asked asked, BrowseCursor cursor, BrowseFilter filter) {
        return BrowseCursors.readEnd(asked.endCursor(), queue.id())
                .then(end -> Validated.good(new QueueQuery.Browse(
                        queue.id(),
                        filter,
                        cursor,
                        asked.newest(),
                        asked.resultsMax(),
                        Limits.BROWSED_BYTES_MAX,
                        asked.scannedMax(),
                        end)));
    }

    private static Validated<Asked> bounds(Asked asked) {
        return within(asked.resultsMax(), 1, Limits.BROWSED_MAX, "MaxResults")
                .then(unused -> within(asked.newest().orElse(0), 0, NEWEST_MAX, "Newest"))
                .then(unused -> within(asked.bodyBytesMax(), 0, BODY_BYTES_MAX, "BodyBytesMax"))
                .then(unused -> within(asked.scannedMax(), 1, Limits.BROWSE_SCANNED_MAX, "MaxScanned"))
                .then(unused -> asked.newest().isPresent() && !asked.cursor().isEmpty()
                        ? Validated.bad(QueueErrors.invalid("Cursor and Newest exclude each other."))
                        : Validated.good(asked));
    }

    private static Validated<Long> within(long value, long least, long most, String parameter) {
        return least <= value && value <= most
                ? Validated.good(value)
                : Validated.bad(QueueErrors.value(value, parameter, "Must be between " + least + " and " + most + "."));
    }
}
