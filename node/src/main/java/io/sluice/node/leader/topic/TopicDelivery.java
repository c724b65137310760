package io.sluice.node.leader.topic;

import io.sluice.node.cluster.Router;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.command.TopicQuery;
import io.sluice.node.command.TopicReply;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import java.util.BitSet;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers the journal of one topic, one round at a time. Its state is only a cache: a new instance begins at the front
 * of the journal. Discard it after a failure.
 */
public final class TopicDelivery {
    private static final Logger LOG = LoggerFactory.getLogger(TopicDelivery.class);
    private static final long ADVANCE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Parts parts;
    private final ResourceId topic;
    private final BitSet reportedRoutes = new BitSet();
    private @Nullable Fanout fanout;
    private long revision;
    private String name = "";
    private long next;
    private CompletableFuture<Reply> advancing = CompletableFuture.completedFuture(Reply.Done.DONE);

    /**
     * What the deliveries of one tablet share.
     *
     * @param replica reads this node's replica of the tablet
     */
    public record Parts(
            TabletId tablet,
            Function<Query, Reply> replica,
            Router router,
            Fanout.Factory fanouts,
            DeliveryMeters meters) {}

    public TopicDelivery(Parts parts, ResourceId topic) {
        this.parts = parts;
        this.topic = topic;
    }

    /** Runs one round; completes with false if there was nothing to deliver. Reads rows and evaluates filters. */
    public CompletableFuture<Boolean> step() {
        Reply read = parts.replica().apply(new TopicQuery.Undelivered(topic, next));
        if (!(read instanceof TopicReply.Undelivered undelivered)
                || undelivered.messages().isEmpty()) {
            return advancing.thenApply(advanced -> false);
        }
        if (fanout == null || revision < undelivered.revision()) {
            compileRoutes();
            // Read the messages again: these routes leave out versions that only removed messages need.
            return CompletableFuture.completedFuture(true);
        }
        DeliveryRound round = new DeliveryRound(parts.router(), topic, fanout, undelivered.messages());
        // The previous round's messages are removed while this round runs.
        return round.run(parts.meters()).thenCombine(advancing, (dropped, advanced) -> {
            dropped.forEach(this::reportDrop);
            next = round.next();
            advancing = parts.router()
                    .execute(
                            parts.tablet(),
                            RequestId.NONE,
                            new TopicCommand.Advance(topic, next),
                            System.nanoTime() + ADVANCE_NANOS,
                            OptionalLong.empty());
            return true;
        });
    }

    private void compileRoutes() {
        if (parts.replica().apply(new TopicQuery.Routes(topic)) instanceof TopicReply.Routes routes) {
            fanout = parts.fanouts().create(topic, routes);
            revision = routes.revision();
            name = routes.settings().name();
            reportedRoutes.clear();
        }
    }

    private void reportDrop(Fanout.Route route) {
        if (!reportedRoutes.get(route.index())) {
            reportedRoutes.set(route.index());
            LOG.warn(
                    "dropping messages that no dead-letter queue takes: the queue is missing, its policy refuses the"
                            + " topic, or a raw message has over ten attributes topic={} queue={}",
                    name,
                    route.queue());
        }
    }
}
