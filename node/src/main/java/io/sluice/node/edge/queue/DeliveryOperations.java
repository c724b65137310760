package io.sluice.node.edge.queue;

import io.sluice.api.v1.DeliveryRate;
import io.sluice.api.v1.GetDeliveryRequest;
import io.sluice.api.v1.GetDeliveryResponse;
import io.sluice.api.v1.SetDeliveryRequest;
import io.sluice.api.v1.SetDeliveryResponse;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.call.Validated;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.edge.call.CallIds;
import io.sluice.node.edge.queue.routing.QueueErrors;
import io.sluice.node.edge.queue.routing.QueueRouting;
import io.sluice.node.model.Limits;
import io.sluice.node.model.queue.DeliveryLimits;
import io.sluice.node.model.queue.Rate;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Operations without an AWS equivalent: pausing a queue, and limiting its delivery rate and messages in flight. */
final class DeliveryOperations {
    private final QueueRouting routing;
    private final CallIds ids;

    DeliveryOperations(QueueRouting routing, CallIds ids) {
        this.routing = routing;
        this.ids = ids;
    }

    CompletableFuture<SetDeliveryResponse> set(ApiCall call, SetDeliveryRequest request) {
        return routing.locate(call, request.getQueueUrl()).thenCompose(queue -> {
            if (!request.hasPaused() && !request.hasLimits()) {
                return ApiFailure.future(QueueErrors.missing("Paused or Limits"));
            }
            Optional<Boolean> paused = request.hasPaused() ? Optional.of(request.getPaused()) : Optional.empty();
            return limits(request)
                    .compose(limits -> ids.of(call, request.getRequestId(), ApiOperation.SET_DELIVERY, queue.name())
                            .compose(id -> routing.execute(
                                    call, queue, id.only(), new QueueCommand.SetDelivery(queue.id(), paused, limits))))
                    .thenApply(reply -> QueueRouting.expect(Reply.class, reply, queue.name()))
                    .thenApply(done -> SetDeliveryResponse.getDefaultInstance());
        });
    }

    private static Validated<Optional<DeliveryLimits>> limits(SetDeliveryRequest request) {
        if (!request.hasLimits()) {
            return Validated.good(Optional.empty());
        }
        io.sluice.api.v1.DeliveryLimits given = request.getLimits();
        return inFlight(given.getInFlight(), "InFlight")
                .then(inFlight -> inFlight(given.getGroupInFlight(), "GroupInFlight"))
                .then(groupInFlight -> rate(given.hasRate(), given.getRate()))
                .then(rate -> rate(given.hasGroupRate(), given.getGroupRate())
                        .then(groupRate -> Validated.good(Optional.of(
                                new DeliveryLimits(rate, given.getInFlight(), groupRate, given.getGroupInFlight())))));
    }

    private static Validated<Integer> inFlight(int given, String name) {
        return given < 0 || given > Limits.IN_FLIGHT_MAX
                ? Validated.bad(QueueErrors.value(
                        given, name, "Must be between 1 and " + Limits.IN_FLIGHT_MAX + ", or 0 for no limit."))
                : Validated.good(given);
    }

    private static Validated<Optional<Rate>> rate(boolean has, DeliveryRate given) {
        return has ? rate(given).then(rate -> Validated.good(Optional.of(rate))) : Validated.good(Optional.empty());
    }

    private static Validated<Rate> rate(DeliveryRate given) {
        int seconds = given.getSeconds() == 0 ? 1 : given.getSeconds();
        if (given.getMessages() < 1 || given.getMessages() > Limits.RATE_MESSAGES_MAX) {
            return Validated.bad(QueueErrors.value(
                    given.getMessages(), "Messages", "Must be between 1 and " + Limits.RATE_MESSAGES_MAX + "."));
        }
        if (seconds < 1 || seconds > Limits.RATE_SECONDS_MAX) {
            return Validated.bad(QueueErrors.value(
                    seconds, "Seconds", "Must be between 1 and " + Limits.RATE_SECONDS_MAX + ", if provided."));
        }
        return Validated.good(new Rate(given.getMessages(), seconds));
    }

    CompletableFuture<GetDeliveryResponse> get(ApiCall call, GetDeliveryRequest request) {
        return routing.locate(call, request.getQueueUrl())
                .thenCompose(queue -> routing.query(call, queue.tablet(), new QueueQuery.DescribeDelivery(queue.id()))
                        .thenApply(reply ->
                                shown(QueueRouting.expect(QueueReply.DeliveryDescribed.class, reply, queue.name()))));
    }

    private static GetDeliveryResponse shown(QueueReply.DeliveryDescribed reply) {
        DeliveryLimits limits = reply.delivery().limits();
        GetDeliveryResponse.Builder shown = GetDeliveryResponse.newBuilder()
                .setPaused(reply.delivery().pausedMillis() != 0)
                .setPausedTimestamp(reply.delivery().pausedMillis())
                .setWithheld(reply.reason().text())
                .setNextTimestamp(reply.nextMillis());
        shown.getLimitsBuilder().setInFlight((int) limits.inFlightMax()).setGroupInFlight((int)
                limits.groupInFlightMax());
        limits.rate().ifPresent(rate -> shown.getLimitsBuilder().setRate(shown(rate)));
        limits.groupRate().ifPresent(rate -> shown.getLimitsBuilder().setGroupRate(shown(rate)));
        return shown.build();
    }

    private static DeliveryRate shown(Rate rate) {
        return DeliveryRate.newBuilder()
                .setMessages(rate.messages())
                .setSeconds(rate.seconds())
                .build();
    }
}
