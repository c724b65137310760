package io.sluice.node.edge.queue.redrive;

import io.sluice.api.v1.ListDeadLetterSourceQueuesRequest;
import io.sluice.api.v1.ListDeadLetterSourceQueuesResponse;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.resource.PageTokens;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.edge.queue.routing.QueueAddresses;
import io.sluice.node.edge.queue.routing.QueuePages;
import io.sluice.node.edge.queue.routing.QueueRouting;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Lists the source queues of a dead-letter queue in pages, from the catalog's index. */
public final class DeadLetterSources {
    private final QueueRouting routing;
    private final QueueAddresses addresses;

    public DeadLetterSources(QueueRouting routing, QueueAddresses addresses) {
        this.routing = routing;
        this.addresses = addresses;
    }

    public CompletableFuture<ListDeadLetterSourceQueuesResponse> list(
            ApiCall call, ListDeadLetterSourceQueuesRequest request) {
        return routing.locate(call, request.getQueueUrl()).thenCompose(queue -> {
            int namesMax = request.hasMaxResults() ? request.getMaxResults() : Limits.PAGE_MAX;
            ApiError problem = QueuePages.lengthProblem(namesMax, Limits.PAGE_MAX);
            if (problem != null) {
                return ApiFailure.future(problem);
            }
            return QueuePages.after(request.getNextToken())
                    .compose(after -> routing.query(
                            call, TabletId.CATALOG, new CatalogQuery.ListSources(queue.id(), after, namesMax)))
                    .thenApply(reply -> page(
                            call,
                            QueueRouting.expect(CatalogReply.Names.class, reply, queue.name()),
                            request.hasMaxResults()));
        });
    }

    /** Returns a next token only if the request set a page size, like ListQueues. */
    private ListDeadLetterSourceQueuesResponse page(ApiCall call, CatalogReply.Names names, boolean paged) {
        ListDeadLetterSourceQueuesResponse.Builder page = ListDeadLetterSourceQueuesResponse.newBuilder();
        List<ResourceName> all = names.names();
        all.forEach(name -> page.addQueueUrls(addresses.url(call, name)));
        if (paged && names.more()) {
            page.setNextToken(PageTokens.of(all.get(all.size() - 1).name()));
        }
        return page.build();
    }
}
