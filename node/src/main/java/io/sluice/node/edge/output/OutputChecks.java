package io.sluice.node.edge.output;

import io.sluice.api.v1.DeleteAndSendEntry;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.call.Validated;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.edge.queue.message.Batches;
import io.sluice.node.edge.queue.message.MessageValidator;
import io.sluice.node.edge.queue.routing.QueueErrors;
import io.sluice.node.edge.queue.routing.QueueRouting;
import io.sluice.node.edge.resource.ServiceParts;
import io.sluice.node.model.Limits;
import io.sluice.node.model.Output;
import io.sluice.node.model.queue.Deletion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Checks the outputs of a request before any message is deleted, and builds its command. Thread-safe. */
public final class OutputChecks {
    private static final int BYTES_MAX = 1 << 20;

    /** Leaves a command room for the targets and ids of 100 outputs, and for the refusals of 100 entries. */
    private static final int ENCODED_BYTES_MAX = BYTES_MAX + 96 * 1024;

    private final OutputTargets targets;

    public OutputChecks(ServiceParts parts, QueueRouting queues, MessageValidator validator) {
        this.targets = new OutputTargets(parts, queues, validator);
    }

    /**
     * Fails if the request is too large as a whole. Any other problem refuses only its entry.
     *
     * @param strict see {@link QueueCommand.Delete}
     */
    public CompletableFuture<QueueCommand> command(ApiCall call, OutputBatch batch, boolean strict) {
        requireSize(batch.entries());
        return check(call, batch, false)
                // What is known of a target may be a second old. That may accept an output, but must not refuse one.
                .thenCompose(checked -> checked.stream().anyMatch(OutputChecks::isSendersFault)
                        ? check(call, batch, true)
                        : CompletableFuture.completedFuture(checked))
                .thenApply(checked -> command(batch, checked, strict));
    }

    private static boolean isSendersFault(Validated<?> checked) {
        return checked.match(any -> false, ApiError::senderFault);
    }

    private static QueueCommand command(OutputBatch batch, List<Validated<List<Output>>> checked, boolean strict) {
        List<Deletion> deletions = IntStream.range(0, checked.size())
                .mapToObj(index -> batch.deletion(index, checked.get(index)))
                .toList();
        var command = new QueueCommand.DeleteAndSend(batch.queue().id(), deletions, strict);
        if (command.outputs().mapToLong(output -> output.payload().size()).sum() > ENCODED_BYTES_MAX) {
            throw tooLong("their trace headers and attributes take too much room");
        }
        return command;
    }

    private CompletableFuture<List<Validated<List<Output>>>> check(ApiCall call, OutputBatch batch, boolean anew) {
        Map<String, CompletableFuture<Validated<OutputTarget>>> found = new HashMap<>();
        for (DeleteAndSendEntry entry : batch.entries()) {
            for (var output : entry.getOutputsList()) {
                found.computeIfAbsent(key(output), any -> targets.find(call, output, anew));
            }
        }
        return CompletableFuture.allOf(found.values().toArray(CompletableFuture[]::new))
                .thenApply(done -> batch.entries().stream()
                        .map(entry -> check(
                                entry,
                                call.account(),
                                key -> Objects.requireNonNull(found.get(key)).join()))
                        .toList());
    }

    private static Validated<List<Output>> check(
            DeleteAndSendEntry entry, String sender, Function<String, Validated<OutputTarget>> targets) {
        if (entry.getOutputsCount() > Limits.OUTPUTS_MAX) {
            return Validated.bad(QueueErrors.invalid("A message can have at most " + Limits.OUTPUTS_MAX
                    + " outputs, and this has " + entry.getOutputsCount() + "."));
        }
        List<Output> outputs = new ArrayList<>(entry.getOutputsCount());
        for (var given : entry.getOutputsList()) {

            try {
                outputs.add(targets.apply(key(given)).orThrow().accept(given, sender));
            } catch (ApiFailure refused) {
                return Validated.bad(new ApiError(
                        refused.error().shape(),
                        "Output " + (outputs.size() + 1) + " for " + OutputTargets.name(given) + ": "
                                + refused.error().text()));
            }
        }
        return Validated.good(outputs);
    }

    /** A queue and a topic can have the same name. */
    private static String key(io.sluice.api.v1.Output output) {
        return (output.hasTopicArn() ? "topic " : "queue ") + OutputTargets.name(output);
    }

    private static void requireSize(List<DeleteAndSendEntry> entries) {
        int count =
                entries.stream().mapToInt(DeleteAndSendEntry::getOutputsCount).sum();
        if (count > Limits.BATCH_ENTRIES_MAX) {
            throw tooLong("they are " + count + ", and the limit is " + Limits.BATCH_ENTRIES_MAX);
        }
        long bytes = 0;
        for (DeleteAndSendEntry entry : entries) {
            for (var output : entry.getOutputsList()) {
                bytes += Batches.sizeBytes(output.getMessageBody(), output.getMessageAttributesMap());
            }
        }
        if (bytes > BYTES_MAX) {
            throw tooLong("they have " + bytes + " bytes, and the limit is " + BYTES_MAX);
        }
    }

    private static ApiFailure tooLong(String cause) {
        return new ApiFailure(
                ErrorShape.BATCH_REQUEST_TOO_LONG,
                "The outputs of this request are too large together: " + cause + ".");
    }
}
