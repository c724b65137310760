package io.sluice.node.edge.wire;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.google.common.base.Ascii;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.common.RequestHeaders;
import com.linecorp.armeria.common.ResponseHeaders;
import com.linecorp.armeria.server.HttpService;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.sluice.node.api.access.Caller;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.CallMemory;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.call.Failures;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.cluster.memory.MemoryBudget.Reservation;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.edge.bucket.BucketRoute;
import io.sluice.node.edge.bucket.EventRetries;
import io.sluice.node.edge.call.ApiMetrics;
import io.sluice.node.edge.call.Authenticator;
import io.sluice.node.edge.call.StatusMapping;
import io.sluice.node.edge.call.UnaryCalls;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Serves the unary methods of the gRPC API as JSON, for the console and for curl: a POST to the method's gRPC path,
 * with the same access keys and checks. It sends no CORS headers, so pages of other origins cannot call.
 */
public final class JsonApi implements HttpService {
    private static final int BODY_BYTES_MAX = 4 << 20;

    /** The reply, its text with escapes and base64, and that text's bytes. */
    private static final int RESPONSE_COPIES = 8;

    private static final JsonFactory LIMITED = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(64)
                    .maxTokenCount(20_000)
                    .build())
            .build();
    private static final JsonFormat.Printer PRINTER =
            JsonFormat.printer().alwaysPrintFieldsWithNoPresence().omittingInsignificantWhitespace();

    private final Map<String, Method> byPath = new HashMap<>();
    private final Authenticator callers;
    private final WireEndpoint.Parts parts;
    private final AllowedOrigins origins;

    private record Method(MethodDescriptor<?, ?> descriptor, UnaryCalls<Message, Message> calls) {}

    /** What a request does once its body and its caller are known. Completes with the response's JSON. */
    private interface Work {
        CompletableFuture<String> run(HttpData body, Caller caller, Reservation memory);
    }

    @SuppressWarnings("unchecked") // generated methods have messages on both sides
    public JsonApi(List<ServerServiceDefinition> services, Authenticator callers, WireEndpoint.Parts parts) {
        this.callers = callers;
        this.parts = parts;
        this.origins = new AllowedOrigins(parts.verifier().isPresent());
        services.stream().flatMap(service -> service.getMethods().stream()).forEach(method -> {
            if (method.getServerCallHandler() instanceof UnaryCalls<?, ?> calls) {
                byPath.put(
                        "/" + method.getMethodDescriptor().getFullMethodName(),
                        new Method(method.getMethodDescriptor(), (UnaryCalls<Message, Message>) calls));
            }
        });
    }

    public boolean serves(HttpRequest request) {
        MediaType type = request.contentType();
        return byPath.containsKey(request.path())
                && request.method() == HttpMethod.POST
                && type != null
                && type.is(MediaType.JSON);
    }

    @Override
    public HttpResponse serve(ServiceRequestContext context, HttpRequest request) {
        Method method = Objects.requireNonNull(byPath.get(request.path()));
        return serve(
                context,
                request,
                method,
                (body, caller, memory) ->
                        await(context, method.calls.beginAsGrpc(parse(method, body), caller, memory)));
    }

    /**
     * Answers with status 200 only when all events are stored. The store may never post them again, so they pass size
     * limits and quotas, and the work goes on if the store hangs up.
     */
    public HttpResponse serveBucketEvents(
            ServiceRequestContext context, HttpRequest request, BucketRoute route, String region) {
        if (request.method() != HttpMethod.POST) {
            // Older releases of MinIO try the URL with HEAD.
            return HttpResponse.of(request.method() == HttpMethod.HEAD ? HttpStatus.OK : HttpStatus.METHOD_NOT_ALLOWED);
        }
        Method method = Objects.requireNonNull(byPath.get("/" + route.method().getFullMethodName()));
        EventRetries retries = new EventRetries(
                System::nanoTime,
                CompletableFuture.delayedExecutor(
                        EventRetries.PAUSE_MILLIS, TimeUnit.MILLISECONDS, context.eventLoop()));
        return serve(context, request, method, (body, caller, memory) -> {
            context.clearRequestTimeout();
            return Futures.inOrder(
                            route.requests(body.array(), region, Instant.now()),
                            event -> retries.store(() -> method.calls.runIgnoringLimits(event, caller, memory)))
                    .thenApply(stored -> "{}");
        });
    }

    private HttpResponse serve(ServiceRequestContext context, HttpRequest request, Method method, Work work) {
        ApiMetrics.Measure measure = parts.metrics().begin(method.descriptor);
        Reservation memory = parts.memory().open("");
        CompletableFuture<Caller> caller = authenticate(context, request.headers());
        CompletableFuture<String> done = BodyReader.of(
                        context,
                        request,
                        BODY_BYTES_MAX,
                        memory,
                        caller.thenAccept(known -> memory.assignTo(known.account())))
                .thenCompose(body -> caller.thenCompose(known -> work.run(body, known, memory)));
        var unused = CompletableFuture.allOf(done, context.log().whenComplete())
                .whenComplete((both, thrown) -> memory.close());
        return HttpResponse.of(done.handle(
                (json, thrown) -> thrown == null ? respond(measure, Status.Code.OK, json) : refuse(measure, thrown)));
    }

    private CompletableFuture<Caller> authenticate(ServiceRequestContext context, RequestHeaders headers) {
        if (origins.refuseUnlessOwn(headers)) {
            return ApiFailure.future(new ApiError(
                    ErrorShape.ACCESS_DENIED, "In development mode, open the console by localhost or an IP address."));
        }
        Metadata credentials = new Metadata();
        headers.getAll("authorization").forEach(value -> credentials.put(Authenticator.AUTHORIZATION, value));
        Optional<InetAddress> sender =
                Optional.ofNullable(context.remoteAddress().getAddress());
        boolean secure = context.sessionProtocol().isTls()
                || parts.proxies().of(sender, headers).secure();
        return callers.of(credentials, Attributes.EMPTY)
                .thenApply(known -> new Caller(known.identity(), sender, secure))
                .whenComplete((known, thrown) -> {
                    if (thrown != null) {
                        WireEndpoint.audit(context, thrown);
                    }
                });
    }

    /** Counts the tokens first, because protobuf's parser builds a tree of them all. */
    private static Message parse(Method method, HttpData body) {
        Message.Builder message = BoundOperation.prototype(method.descriptor.getRequestMarshaller())
                .newBuilderForType();
        try (JsonParser tokens = LIMITED.createParser(body.array())) {
            tokens.nextToken();
            tokens.skipChildren();
            JsonFormat.parser()
                    .merge(
                            StandardCharsets.UTF_8
                                    .newDecoder()
                                    .decode(ByteBuffer.wrap(body.array()))
                                    .toString(),
                            message);
            return message.build();
        } catch (IOException e) {
            throw new ApiFailure(
                    ErrorShape.VALIDATION,
                    "The body is not this request as JSON: "
                            + Ascii.truncate(
                                    String.valueOf(e.getMessage())
                                            .lines()
                                            .findFirst()
                                            .orElse(""),
                                    200,
                                    "..."));
        }
    }

    private static CompletableFuture<String> await(ServiceRequestContext context, UnaryCalls.Begun<Message> begun) {
        context.clearRequestTimeout();
        var unused = context.log().whenComplete().thenRun(begun.call()::end);
        if (!begun.reply().isDone()) {
            CallerWatch.begin(context, begun.call()::cancel);
        }
        return begun.reply().thenApply(reply -> print(context, begun.call(), reply));
    }

    private static String print(ServiceRequestContext context, ApiCall call, Message reply) {
        if (!CallMemory.admitResponse(call, reply.getSerializedSize(), RESPONSE_COPIES)) {
            throw MemoryBudget.exhausted();
        }
        call.memory().awaitCaller(() -> CallerWatch.disconnect(context));
        try {
            return PRINTER.print(reply);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("the API has no type that JSON cannot show", e);
        }
    }

    private static HttpResponse refuse(ApiMetrics.Measure measure, Throwable thrown) {
        ApiError error = Failures.cause(thrown) instanceof ContentEncodings.TooLarge
                ? new ApiError(ErrorShape.VALIDATION, "Request size exceeds " + BODY_BYTES_MAX + " bytes.")
                : Failures.error(thrown);
        return respond(
                measure,
                StatusMapping.status(error).getCode(),
                JsonNodeFactory.instance
                        .objectNode()
                        .put("code", error.shape().shapeName())
                        .put("message", error.text())
                        .toString());
    }

    private static HttpResponse respond(ApiMetrics.Measure measure, Status.Code code, String json) {
        measure.end(code);
        int status = switch (code) {
            case OK -> 200;
            case UNAUTHENTICATED -> 401;
            case PERMISSION_DENIED -> 403;
            case NOT_FOUND -> 404;
            case RESOURCE_EXHAUSTED -> 429;
            case INTERNAL, UNKNOWN -> 500;
            case UNAVAILABLE, DEADLINE_EXCEEDED -> 503;
            default -> 400;
        };
        return HttpResponse.of(
                ResponseHeaders.builder(status)
                        .contentType(MediaType.JSON_UTF_8)
                        .set("cache-control", "no-store")
                        .set("x-content-type-options", "nosniff")
                        .build(),
                HttpData.ofUtf8(json));
    }
}
