package io.sluice.node.worker.link;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Ascii;
import io.sluice.api.v1.Message;
import io.sluice.api.v1.SendMessageBatchRequestEntry;
import io.sluice.api.v1.SendMessageBatchResponse;
import io.sluice.node.api.call.Failures;
import io.sluice.node.model.stream.PipeLink;
import io.sluice.node.worker.outbound.HttpCalls;
import io.sluice.node.worker.outbound.HttpClient;
import io.sluice.node.worker.outbound.HttpResult;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;

/** Calls one queue of a remote. All calls fail with {@link LinkFailure}. Confined to its executor. */
final class RemoteQueue implements LinkTarget {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int WAIT_SECONDS = 20;
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /** A large request gets more time, as for a line of this speed. */
    private static final int BYTES_PER_SECOND_MIN = 16 << 10;

    /** So long it is trusted what the queue was found to be. */
    private static final long FOUND_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final int TEXT_CHARS_MAX = 300;
    private static final String EXPIRED_RECEIPT = "ReceiptHandleIsInvalid|InvalidParameterValue|.*MessageNotInflight";

    private final Parts parts;
    private final Set<HttpClient.Call> receives = new LinkedHashSet<>();
    private @Nullable CompletableFuture<Found> found;
    private long foundNanos;

    /** @param localId the attribute QueueId of the link's own queue */
    record Parts(
            PipeLink link,
            Supplier<Remote> remote,
            HttpCalls calls,
            Supplier<String> localId,
            Executor serial,
            LongSupplier clockNanos) {}

    /** @param takesKeys whether it is a queue of Sluice with extensions */
    record Found(String url, boolean takesKeys) {}

    RemoteQueue(Parts parts) {
        this.parts = parts;
    }

    CompletableFuture<Found> find() {
        long nowNanos = parts.clockNanos.getAsLong();
        if (found == null
                || found.isCompletedExceptionally()
                || (found.isDone() && nowNanos - foundNanos > FOUND_NANOS)) {
            foundNanos = nowNanos;
            found = call("GetQueueUrl", JSON.createObjectNode().put("QueueName", parts.link.queue()))
                    .thenCompose(response -> examine(response.path("QueueUrl").asText()));
        }
        return found;
    }

    /** Only Sluice knows these attributes. Other servers refuse their names, or leave them out. */
    private CompletableFuture<Found> examine(String url) {
        ObjectNode request = JSON.createObjectNode().put("QueueUrl", url);
        request.putArray("AttributeNames").add("QueueId").add("Extensions");
        return call("GetQueueAttributes", request).handle((response, thrown) -> {
            if (thrown != null && !LinkFailure.of(thrown).code().matches("Invalid(Attribute|Parameter).*")) {
                throw LinkFailure.of(thrown);
            }
            JsonNode attributes = thrown == null ? response.path("Attributes") : JSON.createObjectNode();
            boolean takesKeys = attributes.path("Extensions").asText().equals("true");
            if (attributes.path("QueueId").asText().equals(parts.localId.get())) {
                throw failure(LinkFailure.MISCONFIGURED, "is the link's own queue");
            }
            if (attributes.has("QueueId") && !takesKeys && !parts.link.pulls()) {
                throw failure(LinkFailure.MISCONFIGURED, "needs Extensions=true, so that it stores each message once");
            }
            return new Found(url, takesKeys);
        });
    }

    CompletableFuture<List<Message>> receive(int count, int visibilitySeconds) {
        ObjectNode request = JSON.createObjectNode()
                .put("MaxNumberOfMessages", count)
                .put("VisibilityTimeout", visibilitySeconds)
                .put("WaitTimeSeconds", WAIT_SECONDS);
        request.putArray("AttributeNames").add("All");
        request.putArray("MessageAttributeNames").add("All");
        return callQueue("ReceiveMessage", any -> request).thenApply(SqsJson::messages);
    }

    void abortReceives() {
        List.copyOf(receives).forEach(HttpClient.Call::abort);
    }

    @Override
    public boolean stopsGroups() {
        return false;
    }

    @Override
    public CompletableFuture<SendMessageBatchResponse> send(List<SendMessageBatchRequestEntry> entries) {
        return callQueue("SendMessageBatch", queue -> {
                    ObjectNode request = JSON.createObjectNode();
                    ArrayNode list = request.putArray("Entries");
                    entries.forEach(entry -> SqsJson.write(entry, queue.takesKeys, list.addObject()));
                    return request;
                })
                .thenApply(SqsJson::sent);
    }

    CompletableFuture<?> delete(List<String> receipts) {
        return settle("DeleteMessageBatch", receipts, entry -> {});
    }

    CompletableFuture<?> hide(List<String> receipts, int seconds) {
        return settle("ChangeMessageVisibilityBatch", receipts, entry -> entry.put("VisibilityTimeout", seconds));
    }

    /** A receipt that has expired is no failure. */
    private CompletableFuture<?> settle(String operation, List<String> receipts, Consumer<ObjectNode> more) {
        ObjectNode request = JSON.createObjectNode();
        ArrayNode entries = request.putArray("Entries");
        receipts.forEach(receipt -> {
            String id = Integer.toString(entries.size());
            more.accept(entries.addObject().put("Id", id).put("ReceiptHandle", receipt));
        });
        return callQueue(operation, any -> request)
                .thenAccept(response -> response.path("Failed").forEach(entry -> {
                    if (!entry.path("Code").asText().matches(EXPIRED_RECEIPT)) {
                        throw failure(
                                LinkFailure.ENTRY_FAILED,
                                "failed an entry of " + operation + ": "
                                        + entry.path("Code").asText());
                    }
                }));
    }

    /** A failure to find the queue loses its code, which says nothing of this request. */
    private CompletableFuture<JsonNode> callQueue(String operation, Function<Found, ObjectNode> request) {
        return find().exceptionally(thrown -> {
                    throw new LinkFailure("", LinkFailure.of(thrown).text());
                })
                .thenComposeAsync(
                        queue -> call(operation, request.apply(queue).put("QueueUrl", queue.url)), parts.serial);
    }

    private CompletableFuture<JsonNode> call(String operation, ObjectNode request) {
        return CompletableFuture.completedFuture(parts.remote)
                .thenCompose(remote -> remote.get().credentials().get().exceptionally(thrown -> {
                    throw failure(
                            "", "has no credentials: " + Failures.cause(thrown).getMessage());
                }))
                .thenComposeAsync(identity -> post(operation, request, identity), parts.serial)
                .thenApply(result -> parse(operation, result));
    }

    /** Completes on the executor. */
    private CompletableFuture<HttpResult> post(String operation, ObjectNode request, AwsCredentialsIdentity identity) {
        byte[] body = request.toString().getBytes(StandardCharsets.UTF_8);
        boolean waits = request.has("WaitTimeSeconds");
        Duration timeout = TIMEOUT.plusSeconds(waits ? WAIT_SECONDS : body.length / BYTES_PER_SECOND_MIN);
        HttpClient.Call call = parts.calls
                .post(
                        parts.remote.get().endpoint(),
                        parts.remote.get().headers(operation, body, identity),
                        body,
                        timeout)
                .orElseThrow(() -> failure("", "must wait for this node's connections and memory"));
        if (waits) {
            receives.add(call);
        }
        return call.result().whenCompleteAsync((result, never) -> receives.remove(call), parts.serial);
    }

    private JsonNode parse(String operation, HttpResult result) {
        if (result.end() != HttpResult.End.COMPLETE) {
            throw failure("", result.problem());
        }
        JsonNode body;
        try {
            body = JSON.readTree(result.body());
        } catch (JsonProcessingException e) {
            body = JSON.missingNode();
        }
        if (result.status() == 200 && body.isObject()) {
            return body;
        }
        String code = result.status() == 413
                ? "RequestEntityTooLarge"
                : body.path("__type").asText().replaceFirst(".*#", "").replaceFirst("Exception$", "");
        String text = body.path("message").asText(body.path("Message").asText());
        throw failure(code, ("answered " + operation + " with " + result.status() + " " + code + " " + text).strip());
    }

    private LinkFailure failure(String code, String text) {
        return new LinkFailure(code, Ascii.truncate(parts.link.address() + " " + text, TEXT_CHARS_MAX, "..."));
    }
}
