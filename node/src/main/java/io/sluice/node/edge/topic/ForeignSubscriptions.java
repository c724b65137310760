package io.sluice.node.edge.topic;

import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.resource.PageTokens;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.command.TopicReply;
import io.sluice.node.edge.topic.settings.Account;
import io.sluice.node.edge.topic.settings.TopicRouting;
import io.sluice.node.model.topic.AccountEntry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The subscriptions that the caller's account has made to topics of other accounts. Its entries have their ARNs. The
 * topic's owner can end a subscription too, so a listing checks each entry and deletes the outdated ones.
 */
record ForeignSubscriptions(TopicRouting routing, ApiCall call) {
    /** Keys and page positions begin with this. */
    static final String PREFIX = "foreign-subscription/";

    record Page(List<TopicRouting.Found> subscriptions, String nextToken) {}

    CompletableFuture<?> add(String arn) {
        return routing.account(call).update(PREFIX + arn, entry -> entry.with(Map.of("Subscribed", "true")));
    }

    CompletableFuture<?> remove(String arn) {
        return routing.account(call).update(PREFIX + arn, entry -> AccountEntry.absent(entry.key()));
    }

    CompletableFuture<Page> list(String after, int countMax) {
        return routing.account(call).list(PREFIX, after, countMax).thenCompose(this::resolve);
    }

    private CompletableFuture<Page> resolve(TopicReply.Entries page) {
        String token = page.more() && page.entries().isEmpty() ? PageTokens.of(PREFIX) : Account.nextToken(page);
        return Futures.map(page.entries(), entry -> find(entry.key().substring(PREFIX.length())))
                .thenApply(
                        all -> new Page(all.stream().flatMap(Optional::stream).toList(), token));
    }

    private CompletableFuture<Optional<TopicRouting.Found>> find(String arn) {
        return routing.ownSubscription(call, routing.arns().subscription(arn))
                .thenCompose(found -> found.isPresent()
                        ? CompletableFuture.completedFuture(found)
                        : remove(arn).thenApply(removed -> found));
    }
}
