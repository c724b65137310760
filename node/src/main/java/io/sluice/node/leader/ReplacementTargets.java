package io.sluice.node.leader;

import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletCommand.Replacement;
import io.sluice.node.command.TabletReply;
import io.sluice.node.model.Residence;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.ProposeFailure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Finds where refused messages go instead. Their queue may have relocated. And AWS identifies queues by name, and a
 * deleted queue may have been created again (ADR 0040). Only the catalog knows.
 */
final class ReplacementTargets {
    private final Router router;
    private final long deadlineNanos;

    ReplacementTargets(Router router, long deadlineNanos) {
        this.router = router;
        this.deadlineNanos = deadlineNanos;
    }

    /**
     * The replacements for refused messages of a batch, as far as there are any. Fails if the catalog does not answer,
     * or does not know yet where a queue went.
     */
    CompletableFuture<List<Replacement>> find(TabletId refuser, TabletReply.OutboxBatch batch, List<Long> refused) {
        Map<CatalogQuery, CompletableFuture<Reply>> asked = new HashMap<>();
        List<CompletableFuture<Optional<Replacement>>> found = new ArrayList<>();
        for (long sequence : refused) {
            // A refused message outside this batch is settled with its own batch.
            int place = (int) (sequence - batch.first());
            if (place < 0 || place >= batch.messages().size()) {
                continue;
            }
            if (batch.messages().get(place) instanceof OutboxMessage.Routed message) {
                found.add(asked.computeIfAbsent(question(message), this::ask)
                        .thenApply(reply -> replacement(sequence, message, refuser, reply)));
            } else if (batch.messages().get(place) instanceof OutboxMessage.CopyPart offer && offer.last()) {
                found.add(ask(new CatalogQuery.FindReplacement(offer.resource(), "", offer.resource()))
                        .thenApply(reply -> successor(sequence, offer, reply)));
            }
        }
        return CompletableFuture.allOf(found.toArray(new CompletableFuture<?>[0]))
                .thenApply(done -> found.stream()
                        .map(CompletableFuture::join)
                        .flatMap(Optional::stream)
                        .toList());
    }

    private static CatalogQuery question(OutboxMessage.Routed refused) {
        return switch (refused) {
            case OutboxMessage.Message message ->
                new CatalogQuery.FindReplacement(message.from(), message.toName(), message.to());
            case OutboxMessage.OfOutput sent ->
                new CatalogQuery.Locate(sent.output().target().resourceName());
        };
    }

    private CompletableFuture<Reply> ask(CatalogQuery query) {
        return router.query(TabletId.CATALOG, query, deadlineNanos);
    }

    /**
     * Empty if the source may serve its queue again. But an abandoned target also refuses an offer that it had taken,
     * and while the source was down, the queue may have relocated further or have been deleted. The catalog stands for
     * no tablet.
     */
    private static Optional<Replacement> successor(long sequence, OutboxMessage.CopyPart offer, Reply reply) {
        if (!(reply instanceof CatalogReply.Placed placed)) {
            return Optional.of(new Replacement(sequence, offer.resource(), TabletId.CATALOG));
        }
        return placed.relocation() < offer.relocation()
                ? Optional.empty()
                : Optional.of(new Replacement(sequence, offer.resource(), placed.tablet()));
    }

    private static Optional<Replacement> replacement(
            long sequence, OutboxMessage.Routed message, TabletId refuser, Reply reply) {
        if (!(reply instanceof CatalogReply.Placed placed)) {
            return Optional.empty();
        }
        if (!placed.resource().equals(message.to())) {
            return Optional.of(new Replacement(sequence, placed.resource(), placed.tablet()));
        }
        if (!placed.tablet().equals(refuser) || !Residence.isAfter(placed.relocation(), message.residence())) {
            return Optional.of(new Replacement(
                    sequence, placed.resource(), placed.tablet(), Residence.after(placed.relocation())));
        }
        if (placed.relocatingTo().isPresent()) {
            throw ProposeFailure.unknown("the catalog does not know yet where a queue went");
        }
        // The queue still has its name in the catalog while it is being deleted.
        return Optional.empty();
    }
}
