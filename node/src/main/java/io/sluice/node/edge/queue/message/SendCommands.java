package io.sluice.node.edge.queue.message;

import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.command.ScheduleCommand;
import io.sluice.node.edge.call.CallId;
import io.sluice.node.edge.queue.routing.QueueRouting;
import io.sluice.node.model.queue.Outgoing;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Stores the validated messages of one call: those with a due time as schedules, the others in one command. */
record SendCommands(QueueRouting routing, ApiCall call, LocatedResource queue, CallId id) {
    /** For each message a {@link QueueReply.SentOne}, a {@link QueueReply.Scheduled} or a rejection. */
    CompletableFuture<List<Reply>> execute(List<ValidatedMessage> messages, boolean stopsGroups) {
        List<Outgoing> prompt = new ArrayList<>(messages.size());
        List<Integer> later = new ArrayList<>();
        for (int i = 0; i < messages.size(); i++) {
            if (messages.get(i).dueMillis().isPresent()) {
                later.add(i);
            } else {
                prompt.add(messages.get(i).outgoing());
            }
        }
        CompletableFuture<List<Reply>> sent = send(prompt, stopsGroups);
        return later.isEmpty()
                ? sent
                : sent.thenCompose(replies -> schedule(messages, later, new ArrayList<>(replies)));
    }

    private CompletableFuture<List<Reply>> send(List<Outgoing> messages, boolean stopsGroups) {
        if (messages.isEmpty()) {
            return CompletableFuture.completedFuture(List.of());
        }
        var command = new QueueCommand.Send(queue.id(), messages, stopsGroups, call.ignoresLimits());
        return routing.execute(call, queue, id.only(), command)
                .thenApply(reply -> QueueRouting.expect(QueueReply.Sent.class, reply, queue.name())
                        .messages());
    }

    /** One after the other, because schedules with the same due time send in the order of their creation. */
    private CompletableFuture<List<Reply>> schedule(
            List<ValidatedMessage> messages, List<Integer> indexes, List<Reply> replies) {
        return Futures.inOrder(
                        indexes,
                        index -> schedule(messages.get(index), index).thenAccept(reply -> replies.add(index, reply)))
                .thenApply(done -> replies);
    }

    private CompletableFuture<Reply> schedule(ValidatedMessage message, int index) {
        // Senders take it for a message id, so it has that form.
        UUID scheduleId = UUID.nameUUIDFromBytes(
                (id.client() + " " + id.call() + " " + index).getBytes(StandardCharsets.US_ASCII));
        var command = new ScheduleCommand.Schedule(
                queue.id(),
                scheduleId.toString(),
                message.outgoing(),
                message.dueMillis().orElseThrow(),
                Optional.empty(),
                queue.isFifo(),
                routing.creator(call, queue));
        return routing.execute(call, queue, id.part(index + 1L), command);
    }
}
