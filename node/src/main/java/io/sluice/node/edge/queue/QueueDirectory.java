package io.sluice.node.edge.queue;

import io.sluice.api.v1.GetQueueUrlRequest;
import io.sluice.api.v1.GetQueueUrlResponse;
import io.sluice.api.v1.ListQueuesRequest;
import io.sluice.api.v1.ListQueuesResponse;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.Validated;
import io.sluice.node.api.resource.PageTokens;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.edge.queue.routing.QueueAddresses;
import io.sluice.node.edge.queue.routing.QueueErrors;
import io.sluice.node.edge.queue.routing.QueuePages;
import io.sluice.node.edge.queue.routing.QueueRouting;
import io.sluice.node.edge.resource.CatalogPages;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import java.util.concurrent.CompletableFuture;

/** Finds queues by name and lists them in pages. */
final class QueueDirectory {
    /** The resource of ListQueues: all queues of the account. */
    private static final String ANY = "*";

    private final QueueRouting routing;
    private final QueueAddresses addresses;

    QueueDirectory(QueueRouting routing, QueueAddresses addresses) {
        this.routing = routing;
        this.addresses = addresses;
    }

    CompletableFuture<GetQueueUrlResponse> url(ApiCall call, GetQueueUrlRequest request) {
        String given = request.getQueueOwnerAwsAccountId();
        String owner = given.isEmpty() ? call.account() : given;
        if (request.getQueueName().isEmpty()) {
            return Validated.<GetQueueUrlResponse>bad(QueueErrors.missing("QueueName"))
                    .compose(CompletableFuture::completedFuture);
        }
        return addresses
                .existing(owner, request.getQueueName())
                .compose(name -> routing.locate(call, name))
                .thenApply(queue -> GetQueueUrlResponse.newBuilder()
                        .setQueueUrl(addresses.url(call, queue.name()))
                        .build());
    }

    /** Returns a next token only if the request set a page size (AWS: the same). */
    CompletableFuture<ListQueuesResponse> list(ApiCall call, ListQueuesRequest request) {
        int namesMax = request.hasMaxResults() ? request.getMaxResults() : Limits.PAGE_MAX;
        ApiError problem = QueuePages.lengthProblem(namesMax, Limits.PAGE_MAX);
        if (problem != null) {
            return ApiFailure.future(problem);
        }
        ResourceName any = new ResourceName(ResourceKind.QUEUE, call.account(), ANY);
        CatalogPages catalog = new CatalogPages(query -> routing.query(call, TabletId.CATALOG, query));
        return routing.permit(call, any)
                .thenCompose(allowed -> QueuePages.after(request.getNextToken())
                        .compose(after -> catalog.names(new CatalogQuery.ListNames(
                                ResourceKind.QUEUE, call.account(), request.getQueueNamePrefix(), after, namesMax))))
                .thenApply(names -> page(call, names, request.hasMaxResults()));
    }

    private ListQueuesResponse page(ApiCall call, CatalogReply.Names names, boolean paged) {
        ListQueuesResponse.Builder page = ListQueuesResponse.newBuilder();
        for (ResourceName name : names.names()) {
            page.addQueueUrls(addresses.url(call, name));
        }
        if (paged && names.more() && !names.names().isEmpty()) {
            page.setNextToken(
                    PageTokens.of(names.names().get(names.names().size() - 1).name()));
        }
        return page.build();
    }
}
