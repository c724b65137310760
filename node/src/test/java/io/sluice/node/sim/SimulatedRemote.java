package io.sluice.node.sim;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Ascii;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.grpc.MethodDescriptor;
import io.sluice.api.v1.QueueServiceGrpc;
import io.sluice.node.api.call.Failures;
import io.sluice.node.worker.outbound.HttpClient;
import io.sluice.node.worker.outbound.HttpResult;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/** Serves SQS's JSON protocol with the queues of the simulated cluster, over a line that can fail. */
final class SimulatedRemote {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Set<String> MAPS = Set.of("attributes", "messageattributes", "messagesystemattributes");

    Outage outage = Outage.NONE;
    int receives;

    /** By operation, the status and the body of a response that replaces the real call. */
    final Map<String, Map.Entry<Integer, String>> replaced = new HashMap<>();

    /** Changes each response, as another kind of server would word it. */
    UnaryOperator<String> wording = UnaryOperator.identity();

    /** Changes each request, so that the server does not know a part of it. */
    UnaryOperator<String> reading = UnaryOperator.identity();

    private final PipeNode server;

    /** What happens to every call. */
    enum Outage {
        NONE,
        REFUSES_CONNECTIONS,
        HANGS,
        ANSWERS_503,
        LOSES_RESPONSES
    }

    SimulatedRemote(PipeNode server) {
        this.server = server;
    }

    HttpClient.Call call(SimulatedProcess caller, Map<String, String> headers, byte[] body, Duration timeout) {
        CompletableFuture<HttpResult> result = new CompletableFuture<>();
        caller.after(
                timeout.toMillis(), () -> result.complete(HttpResult.without(HttpResult.End.BROKEN, "did not answer")));
        Outage now = outage;
        switch (now) {
            case REFUSES_CONNECTIONS ->
                caller.after(2, () -> result.complete(HttpResult.without(HttpResult.End.NOT_SENT, "is unreachable")));
            case ANSWERS_503 -> caller.after(2, () -> result.complete(response(503, "busy")));
            case HANGS -> {}
            case NONE, LOSES_RESPONSES -> {
                String operation = headers.getOrDefault("x-amz-target", "").replace("AmazonSQS.", "");
                var unused = caller.receive(() -> serve(operation, body))
                        .thenAccept(response -> result.complete(
                                now == Outage.NONE
                                        ? response
                                        : HttpResult.without(HttpResult.End.BROKEN, "broke off its response")));
            }
        }
        return new HttpClient.Call(result, CompletableFuture.allOf(), () -> {});
    }

    @SuppressWarnings("unchecked") // generated methods have messages on both sides
    private CompletableFuture<HttpResult> serve(String operation, byte[] body) {
        Map.Entry<Integer, String> fixed = replaced.get(operation);
        if (fixed != null) {
            return CompletableFuture.completedFuture(response(fixed.getKey(), fixed.getValue()));
        }
        receives += operation.equals("ReceiveMessage") ? 1 : 0;
        var method = (MethodDescriptor<Message, Message>) QueueServiceGrpc.getServiceDescriptor().getMethods().stream()
                .filter(one -> operation.equals(one.getBareMethodName()))
                .findFirst()
                .orElseThrow();
        Message.Builder request = method.parseRequest(InputStream.nullInputStream()).toBuilder();
        try {
            JsonFormat.parser()
                    .merge(
                            renamed(
                                            JSON.readTree(reading.apply(new String(body, StandardCharsets.UTF_8))),
                                            false,
                                            Ascii::toLowerCase)
                                    .toString(),
                            request);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return server.call(method, request.build())
                .handle((reply, thrown) -> thrown == null
                        ? response(200, wording.apply(print(reply)))
                        : response(
                                400,
                                JSON.createObjectNode()
                                        .put(
                                                "__type",
                                                Failures.error(thrown).shape().shapeName())
                                        .toString()));
    }

    private static String print(Message reply) {
        try {
            return renamed(JSON.readTree(JsonFormat.printer().print(reply)), false, Ascii::toUpperCase)
                    .toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The names of AWS and of protobuf's JSON differ in their first letter. The keys of maps are no such names. */
    private static JsonNode renamed(JsonNode node, boolean isMap, UnaryOperator<String> firstLetter) {
        if (node.isArray()) {
            return JSON.createArrayNode()
                    .addAll(node.valueStream()
                            .map(one -> renamed(one, false, firstLetter))
                            .toList());
        }
        ObjectNode object = JSON.createObjectNode();
        node.properties().forEach(member -> {
            String name = member.getKey();
            object.set(
                    isMap ? name : firstLetter.apply(name.substring(0, 1)) + name.substring(1),
                    renamed(member.getValue(), !isMap && MAPS.contains(Ascii.toLowerCase(name)), firstLetter));
        });
        return node.isObject() ? object : node;
    }

    private static HttpResult response(int status, String body) {
        return new HttpResult(HttpResult.End.COMPLETE, status, body, "", false, 0, Optional.empty());
    }
}
