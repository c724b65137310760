package io.sluice.node.edge.wire;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpResponseWriter;
import com.linecorp.armeria.common.HttpStatus;
import io.grpc.Status;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.call.Failures;
import io.sluice.node.cluster.memory.MemoryBudget.Reservation;
import io.sluice.node.edge.call.ApiMetrics;
import io.sluice.node.edge.call.EventSource;
import io.sluice.node.edge.call.StatusMapping;
import io.sluice.node.edge.wire.codec.DocumentCodec;
import io.sluice.node.edge.wire.shape.Structure;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import software.amazon.eventstream.HeaderValue;
import software.amazon.eventstream.Message;

/** Writes the responses of one call as the frames of AWS's event stream. Their payload is always JSON. */
record EventStream(BoundOperation operation, ErrorNames errors, ApiMetrics.Measure measure, Reservation memory) {
    private static final String CONTENT_TYPE = "application/vnd.amazon.eventstream";
    private static final DocumentCodec JSON = DocumentCodec.json();
    private static final Set<ErrorShape> MODELLED = Set.of(ErrorShape.RESOURCE_IN_USE, ErrorShape.RESOURCE_NOT_FOUND);

    WireResponse response(EventSource<?> events) {
        return new WireResponse(
                HttpStatus.OK.code(),
                CONTENT_TYPE,
                frame("event", "initial-response", "{}".getBytes(StandardCharsets.UTF_8)),
                Map.of(),
                Optional.of(writer -> {
                    var unused = events.run(event -> send(writer, event))
                            .whenComplete((done, thrown) -> end(writer, thrown));
                }));
    }

    private CompletableFuture<Void> send(HttpResponseWriter writer, Object event) {
        Structure output = operation.output((com.google.protobuf.Message) event).orElseThrow();
        if (!writer.tryWrite(frame("event", output.shape().name(), JSON.write(output)))) {
            throw new CancellationException();
        }
        memory.awaitCaller(writer::abort);
        return writer.whenConsumed().thenRun(memory::stopAwaitingCaller).exceptionally(gone -> {
            throw new CancellationException();
        });
    }

    private void end(HttpResponseWriter writer, @Nullable Throwable thrown) {
        if (thrown == null) {
            measure.end(Status.Code.OK);
        } else if (Failures.cause(thrown) instanceof CancellationException) {
            measure.end(Status.Code.CANCELLED);
            writer.abort();
        } else {
            ApiError error = Failures.error(thrown);
            measure.end(StatusMapping.status(error).getCode());
            String body = JsonNodeFactory.instance
                    .objectNode()
                    .put("message", error.text())
                    .toString();
            String type = MODELLED.contains(error.shape()) ? errors.of(error).type() : "InternalFailureException";
            var unused = writer.tryWrite(frame("exception", type, body.getBytes(StandardCharsets.UTF_8)));
        }
        writer.close();
    }

    private static HttpData frame(String kind, String type, byte[] payload) {
        Map<String, HeaderValue> headers = Map.of(
                ":message-type",
                HeaderValue.fromString(kind),
                ":" + kind + "-type",
                HeaderValue.fromString(type),
                ":content-type",
                HeaderValue.fromString("application/x-amz-json-1.1"));
        ByteArrayOutputStream frame = new ByteArrayOutputStream();
        new Message(headers, payload).encode(frame);
        return HttpData.wrap(frame.toByteArray());
    }
}
