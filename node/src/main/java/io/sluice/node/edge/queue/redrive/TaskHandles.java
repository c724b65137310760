package io.sluice.node.edge.queue.redrive;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.sluice.node.api.call.Validated;
import io.sluice.node.api.message.MessageIds;
import io.sluice.node.edge.queue.policy.QueueDocuments;
import io.sluice.node.edge.queue.routing.QueueArn;
import io.sluice.node.edge.queue.routing.QueueErrors;
import io.sluice.node.model.ResourceId;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/** Handles of move tasks: a base64-encoded JSON document with the task's id and source ARN, as on AWS. */
final class TaskHandles {
    private static final int CHARS_MAX = 2048;
    private static final String TASK = "taskId";
    private static final String SOURCE = "sourceArn";

    private TaskHandles() {}

    /** The content of a handle; the task is empty if this cluster did not create its id. */
    record Read(QueueArn source, Optional<MessageIds.Origin> task) {}

    /** The handle of the queue's move task with this number. */
    static String of(ResourceId queue, long number, String sourceArn) {
        String document = JsonNodeFactory.instance
                .objectNode()
                .put(TASK, MessageIds.UNMASKED.of(queue, number))
                .put(SOURCE, sourceArn)
                .toString();
        return Base64.getEncoder().encodeToString(document.getBytes(StandardCharsets.UTF_8));
    }

    static Validated<Read> read(String handle) {
        if (handle.isEmpty()) {
            return Validated.bad(QueueErrors.missing("TaskHandle"));
        }
        JsonNode document = document(handle).orElse(null);
        if (document == null || document.path(TASK).asText().isEmpty()) {
            return Validated.bad(QueueErrors.taskHandle());
        }
        return QueueArn.parse(document.path(SOURCE).asText())
                .map(arn -> Validated.good(new Read(
                        arn, MessageIds.UNMASKED.read(document.path(TASK).asText()))))
                .orElseGet(() -> Validated.bad(QueueErrors.taskHandle()));
    }

    private static Optional<JsonNode> document(String handle) {
        if (handle.length() > CHARS_MAX) {
            return Optional.empty();
        }
        try {
            String text = new String(Base64.getDecoder().decode(handle), StandardCharsets.UTF_8);
            return Optional.ofNullable(QueueDocuments.parse(text, CHARS_MAX));
        } catch (IllegalArgumentException e) {
            // Not valid base64.
            return Optional.empty();
        }
    }
}
