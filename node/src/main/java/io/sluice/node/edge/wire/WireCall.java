package io.sluice.node.edge.wire;

import com.google.protobuf.Message;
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
import io.sluice.node.edge.call.ApiMetrics;
import io.sluice.node.edge.call.EventSource;
import io.sluice.node.edge.call.StatusMapping;
import io.sluice.node.edge.call.UnaryCalls.Begun;
import io.sluice.node.edge.wire.codec.MalformedInputException;
import io.sluice.node.edge.wire.shape.Constraints;
import io.sluice.node.edge.wire.shape.ServiceModel;
import io.sluice.node.edge.wire.shape.Shape;
import io.sluice.node.edge.wire.shape.Structure;
import io.sluice.node.edge.wire.shape.Value;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A single call, from decoding the request to its response.
 *
 * @param keyCheck fails once the caller's key or role is gone
 */
record WireCall(
        RoutedRequest.Call choice,
        String requestId,
        ApiMetrics metrics,
        CallerRegions regions,
        Optional<CallerAccount> account,
        Supplier<CompletableFuture<?>> keyCheck) {
    /** The reply on the heap, and its encoding in the buffers of the socket. */
    private static final int RESPONSE_COPIES = 2;

    /**
     * A response in progress.
     *
     * @param cancel runs when the client no longer waits for it
     * @param end runs when it is written or given up
     */
    record Running(CompletableFuture<WireResponse> response, Runnable cancel, Runnable end) {}

    /**
     * Decodes and validates the input, then begins the call.
     *
     * @param invocation see {@link BoundOperation#begin}
     * @param traceHeader see {@link BoundOperation#begin}
     * @param origin see {@code ApiCall}
     */
    Running begin(String invocation, String traceHeader, Caller caller, Optional<String> origin, Reservation memory) {
        ApiMetrics.Measure measure = metrics.begin(choice.operation().method());
        ErrorNames errors = choice.service().errors();
        Structure input;
        try {
            input = choice.protocol().read(choice.operation().operation());
        } catch (MalformedInputException broken) {
            return refused(measure, errors.unreadable(broken.text()));
        }
        if (choice.service().model().json() == ServiceModel.Json.V1_1) {
            Optional<String> violated = Constraints.violated(input);
            if (violated.isPresent()) {
                return refused(measure, errors.invalid(violated.get()));
            }
        }
        regions.translateRequest(input, caller);
        account.ifPresent(chosen -> chosen.translate(input));
        Begun<?> begun;
        try {
            if (choice.service().model().name().equals("SNS")) {
                requireArns(input);
            }
            begun = choice.operation().begin(input, invocation, traceHeader, caller, origin, memory);
        } catch (ApiFailure unsupported) {
            return refused(measure, errors.of(unsupported.error()));
        }
        CompletableFuture<WireResponse> response =
                begun.reply().handle((reply, thrown) -> answer(begun.call(), measure, reply, thrown));
        return new Running(
                response,
                () -> {
                    measure.end(Status.Code.CANCELLED);
                    begun.call().cancel();
                },
                begun.call()::end);
    }

    /** SNS tells an absent ARN from an empty one, which a gRPC message cannot. */
    private static void requireArns(Structure input) {
        for (Shape.Member member : input.shape().members()) {
            if (input.shape().name().equals("PublishInput")
                    && member.name().equals("TopicArn")
                    && new Value.Text("").equals(input.of(member))
                    && !hasOtherTarget(input)) {
                throw new ApiFailure(
                        ErrorShape.INVALID_PARAMETER,
                        "Invalid parameter: TopicArn Reason: An ARN must have at least 6 elements, not 1");
            }
            if (member.required() && member.name().endsWith("Arn") && input.of(member) == null) {
                throw new ApiFailure(
                        ErrorShape.INVALID_PARAMETER,
                        "Invalid parameter: " + member.name() + " Reason: no value for required parameter");
            }
        }
    }

    private static boolean hasOtherTarget(Structure publish) {
        return publish.shape().members().stream()
                .anyMatch(member -> member.name().matches("TargetArn|PhoneNumber") && publish.of(member) != null);
    }

    private Running refused(ApiMetrics.Measure measure, WireError fault) {
        measure.end(Status.Code.INVALID_ARGUMENT);
        WireResponse response = choice.protocol().failure(fault, requestId);
        return new Running(CompletableFuture.completedFuture(response), () -> {}, () -> {});
    }

    private WireResponse answer(
            ApiCall call, ApiMetrics.Measure measure, @Nullable Object reply, @Nullable Throwable thrown) {
        if (reply == null) {
            ApiError error = Failures.error(thrown == null ? new IllegalStateException("no reply") : thrown);
            measure.end(StatusMapping.status(error).getCode());
            return choice.protocol()
                    .failure(choice.service().error(regions.translateError(error, call.caller())), requestId);
        }
        if (reply instanceof EventSource<?> events) {
            return new EventStream(choice.operation(), choice.service().errors(), measure, call.memory())
                    .response(events.checkedBy(keyCheck));
        }
        // Before encoding by an estimate, and afterwards for what base64 and escapes have added.
        if (!CallMemory.admitResponse(call, ((Message) reply).getSerializedSize(), RESPONSE_COPIES)) {
            return answer(call, measure, null, MemoryBudget.exhausted());
        }
        BoundOperation operation = choice.operation();
        Optional<Structure> output = operation.output((Message) reply);
        output.ifPresent(structure -> regions.translateResponse(structure, call.caller()));
        WireResponse response = choice.protocol().success(operation.operation(), output, requestId);
        if (!CallMemory.admitResponse(call, response.body().length(), RESPONSE_COPIES)) {
            return answer(call, measure, null, MemoryBudget.exhausted());
        }
        measure.end(Status.Code.OK);
        return response;
    }
}
