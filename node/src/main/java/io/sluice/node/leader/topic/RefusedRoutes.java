package io.sluice.node.leader.topic;

import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.model.JournalBatch;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.ProposeFailure;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Keeps a round from the subscriptions that the topic's policy refuses. They wait for their messages, and none goes to
 * a dead-letter queue, which is the subscriber's too.
 *
 * @param executor runs a round that had to wait for the policy
 */
record RefusedRoutes(Fanout fanout, TabletId home, LaggingSubscribers lagging, Executor executor) {
    /**
     * Runs a round, and tells it the refusals of the routes to pass over, by their indexes. Fails instead if one has to
     * wait.
     *
     * @param first the first message of the round
     */
    CompletableFuture<Boolean> run(
            List<Fanout.Route> routes,
            JournalBatch first,
            Function<Map<Integer, String>, CompletableFuture<Boolean>> round) {
        CompletableFuture<List<Optional<String>>> judged = Futures.map(routes, route -> fanout.refusal(route, home));
        Function<List<Optional<String>>, CompletableFuture<Boolean>> then =
                refusals -> round.apply(passedOver(routes, refusals, first));
        return judged.isDone() ? judged.thenCompose(then) : judged.thenComposeAsync(then, executor);
    }

    private Map<Integer, String> passedOver(
            List<Fanout.Route> routes, List<Optional<String>> refusals, JournalBatch first) {
        if (refusals.stream().allMatch(Optional::isEmpty)) {
            return Map.of();
        }
        List<Fanout.Message> opened = List.of(fanout.open(first, false));
        Map<Integer, String> passedOver = new HashMap<>();
        boolean waits = false;
        for (int i = 0; i < routes.size(); i++) {
            Fanout.Route route = routes.get(i);
            Optional<String> refusal = refusals.get(i);
            Transfer transfer = new Transfer(route, route.resource(), false, opened);
            if (refusal.isPresent()
                    && lagging.keepsFor(route, route.subscription().subscriber().owner(), fanout)) {
                lagging.retryLater(transfer, refusal.get());
                waits = true;
            } else if (refusal.isPresent()) {
                passedOver.put(route.index(), refusal.get());
            }
        }
        if (waits) {
            throw ProposeFailure.unknown("the topic's policy refuses a subscriber");
        }
        return passedOver;
    }
}
