package io.sluice.node.edge.queue.schedule;

import io.sluice.api.v1.CancelScheduleRequest;
import io.sluice.api.v1.CancelScheduleResponse;
import io.sluice.api.v1.GetScheduleRequest;
import io.sluice.api.v1.GetScheduleResponse;
import io.sluice.api.v1.ListSchedulesRequest;
import io.sluice.api.v1.ListSchedulesResponse;
import io.sluice.api.v1.RescheduleMessageRequest;
import io.sluice.api.v1.RescheduleMessageResponse;
import io.sluice.api.v1.Schedule;
import io.sluice.api.v1.ScheduleMessageRequest;
import io.sluice.api.v1.ScheduleMessageResponse;
import io.sluice.api.v1.ScheduledAttribute;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.call.Validated;
import io.sluice.node.api.encryption.PayloadCipher;
import io.sluice.node.api.message.Digests;
import io.sluice.node.api.message.Payloads;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.resource.PageTokens;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.command.Query;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.command.ScheduleCommand;
import io.sluice.node.edge.call.CallId;
import io.sluice.node.edge.call.CallIds;
import io.sluice.node.edge.creator.Creators;
import io.sluice.node.edge.creator.WorkPermissions;
import io.sluice.node.edge.queue.message.MessageValidator;
import io.sluice.node.edge.queue.message.ValidatedMessage;
import io.sluice.node.edge.queue.routing.QueueErrors;
import io.sluice.node.edge.queue.routing.QueuePages;
import io.sluice.node.edge.queue.routing.QueueRouting;
import io.sluice.node.edge.queue.schedule.ScheduleTimes.When;
import io.sluice.node.model.Creator;
import io.sluice.node.model.Limits;
import io.sluice.node.model.queue.Outgoing;
import io.sluice.node.model.queue.ScheduleEntry;
import io.sluice.record.v1.AttributeRecord;
import io.sluice.record.v1.PayloadRecord;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/** Creates, changes, cancels and lists schedules. */
public final class ScheduleOperations {
    private static final Pattern ID = Pattern.compile("[A-Za-z0-9_.-]{1," + Limits.SCHEDULE_ID_CHARS_MAX + "}");
    private static final Pattern CURSOR = Pattern.compile("([0-9]{1,15})\\.([0-9]{1,18})");

    private final QueueRouting routing;
    private final PayloadCipher cipher;
    private final CallIds ids;
    private final MessageValidator validator;
    private final Digests digests;
    private final ScheduleTimes times;
    private final WorkPermissions permissions;

    public ScheduleOperations(
            QueueRouting routing,
            CallIds ids,
            MessageValidator validator,
            Digests digests,
            ScheduleTimes times,
            PayloadCipher cipher,
            WorkPermissions permissions) {
        this.permissions = permissions;
        this.cipher = cipher;
        this.routing = routing;
        this.ids = ids;
        this.validator = validator;
        this.digests = digests;
        this.times = times;
    }

    public CompletableFuture<ScheduleMessageResponse> schedule(ApiCall call, ScheduleMessageRequest request) {
        return routing.locate(call, request.getQueueUrl())
                .thenCompose(queue -> ids.of(call, request.getRequestId(), ApiOperation.SCHEDULE_MESSAGE, queue.name())
                        .then(id -> checked(call.account(), request, queue, id))
                        .compose(plan -> schedule(call, queue, plan)));
    }

    /** The validated parameters of a new schedule. */
    private record Plan(CallId call, String id, ValidatedMessage message, When when, boolean named) {}

    private Validated<Plan> checked(String sender, ScheduleMessageRequest request, LocatedResource queue, CallId call) {
        boolean named = !request.getMessageDeduplicationId().isEmpty();
        if (named && request.hasRecurrence()) {
            return Validated.bad(
                    QueueErrors.invalid("A schedule that recurs takes no MessageDeduplicationId: each of its"
                            + " runs is a message of its own."));
        }
        // Derived from the call, so that a retry after the kept reply has expired finds that the schedule exists.
        String id =
                request.getScheduleId().isEmpty() ? ownId(request.getIdempotencyKey(), call) : request.getScheduleId();
        return id(id).then(checkedId -> validator.of(sender, request, checkedId, queue.isFifo()))
                .then(validatedMessage ->
                        when(request).then(when -> Validated.good(new Plan(call, id, validatedMessage, when, named))));
    }

    /**
     * The id of a schedule without one. It is derived from the idempotency key if there is one, so that the schedule is
     * created only once even if the queue has forgotten the key after a purge.
     */
    private String ownId(String key, CallId call) {
        return key.isEmpty()
                ? "%016x%016x".formatted(call.client(), call.call())
                : "key-" + digests.deduplicationId(key.getBytes(StandardCharsets.UTF_8));
    }

    private Validated<When> when(ScheduleMessageRequest request) {
        return switch (request.getWhenCase()) {
            case AT_TIMESTAMP -> times.at(request.getAtTimestamp());
            case RECURRENCE -> times.by(request.getRecurrence());
            case WHEN_NOT_SET -> times.never();
        };
    }

    private static Validated<String> id(String id) {
        if (id.isEmpty()) {
            return Validated.bad(QueueErrors.missing("ScheduleId"));
        }
        return ID.matcher(id).matches()
                ? Validated.good(id)
                : Validated.bad(QueueErrors.value(
                        id,
                        "ScheduleId",
                        "Can only include alphanumeric characters, hyphens, underscores, or dots. 1 to 80 in length."));
    }

    private CompletableFuture<ScheduleMessageResponse> schedule(ApiCall call, LocatedResource queue, Plan plan) {
        Outgoing sealed = plan.message().outgoing();
        Outgoing message = new Outgoing(
                sealed.payload(),
                sealed.sizeBytes(),
                sealed.delayMillis(),
                sealed.groupId(),
                plan.named() ? sealed.deduplicationId() : "",
                false,
                sealed.ttlMillis(),
                sealed.key(),
                sealed.priority());
        ScheduleCommand command = new ScheduleCommand.Schedule(
                queue.id(),
                plan.id(),
                message,
                plan.when().dueMillis(),
                plan.when().recurrence(),
                false,
                routing.creator(call, queue));
        return routing.execute(call, queue, plan.call().only(), command).thenApply(reply -> {
            QueueReply.Scheduled scheduled = QueueRouting.expect(QueueReply.Scheduled.class, reply, queue.name());
            return ScheduleMessageResponse.newBuilder()
                    .setScheduleId(scheduled.id())
                    .setNextTimestamp(scheduled.dueMillis())
                    .setMd5OfMessageBody(plan.message().bodyMd5())
                    .build();
        });
    }

    public CompletableFuture<CancelScheduleResponse> cancel(ApiCall call, CancelScheduleRequest request) {
        return routing.locate(call, request.getQueueUrl())
                .thenCompose(queue -> id(request.getScheduleId())
                        .compose(schedule -> ids.of(
                                        call, request.getRequestId(), ApiOperation.CANCEL_SCHEDULE, queue.name())
                                .compose(id -> routing.execute(
                                        call, queue, id.only(), new ScheduleCommand.Cancel(queue.id(), schedule))))
                        .thenApply(reply -> {
                            QueueRouting.expect(Reply.class, reply, queue.name());
                            return CancelScheduleResponse.getDefaultInstance();
                        }));
    }

    public CompletableFuture<RescheduleMessageResponse> reschedule(ApiCall call, RescheduleMessageRequest request) {
        return routing.locate(call, request.getQueueUrl())
                .thenCompose(queue -> id(request.getScheduleId())
                        .then(unused -> when(request))
                        .compose(when -> ids.of(
                                        call, request.getRequestId(), ApiOperation.RESCHEDULE_MESSAGE, queue.name())
                                .compose(id -> routing.execute(
                                        call,
                                        queue,
                                        id.only(),
                                        new ScheduleCommand.Reschedule(
                                                queue.id(),
                                                request.getScheduleId(),
                                                when.dueMillis(),
                                                when.recurrence(),
                                                routing.creator(call, queue)))))
                        .thenApply(reply -> RescheduleMessageResponse.newBuilder()
                                .setNextTimestamp(QueueRouting.expect(QueueReply.Scheduled.class, reply, queue.name())
                                        .dueMillis())
                                .build()));
    }

    private Validated<When> when(RescheduleMessageRequest request) {
        return switch (request.getWhenCase()) {
            case AT_TIMESTAMP -> times.at(request.getAtTimestamp());
            case RECURRENCE -> times.by(request.getRecurrence());
            case WHEN_NOT_SET -> times.never();
        };
    }

    public CompletableFuture<GetScheduleResponse> get(ApiCall call, GetScheduleRequest request) {
        return routing.locate(call, request.getQueueUrl())
                .thenCompose(queue -> id(request.getScheduleId())
                        .compose(id -> routing.query(call, queue.tablet(), new QueueQuery.GetSchedule(queue.id(), id)))
                        .thenApply(reply -> QueueRouting.expect(QueueReply.Schedules.class, reply, queue.name())
                                .entries())
                        .thenCompose(found -> describe(call, queue, found)
                                .thenApply(described -> shown(found.getFirst(), described.getFirst()))));
    }

    private GetScheduleResponse shown(ScheduleEntry entry, Schedule described) {
        PayloadRecord payload = Payloads.open(entry.payload(), cipher);
        GetScheduleResponse.Builder shown = GetScheduleResponse.newBuilder()
                .setSchedule(described.toBuilder().setMessageGroupId(payload.getGroupId()))
                .setMessageBody(payload.getBody().toStringUtf8());
        for (AttributeRecord attribute : payload.getAttributesList()) {
            ScheduledAttribute.Builder value = ScheduledAttribute.newBuilder().setDataType(attribute.getDataType());
            if (attribute.getBinary()) {
                value.setBinaryValue(attribute.getValue());
            } else {
                value.setStringValue(attribute.getValue().toStringUtf8());
            }
            shown.putMessageAttributes(attribute.getName(), value.build());
        }
        return shown.build();
    }

    public CompletableFuture<ListSchedulesResponse> list(ApiCall call, ListSchedulesRequest request) {
        int schedulesMax = request.hasMaxResults() ? request.getMaxResults() : Limits.PAGE_MAX;
        ApiError problem = QueuePages.lengthProblem(schedulesMax, Limits.PAGE_MAX);
        if (problem != null) {
            return ApiFailure.future(problem);
        }
        return routing.locate(call, request.getQueueUrl())
                .thenCompose(queue -> QueuePages.after(request.getNextToken())
                        .then(cursor -> after(cursor, queue, schedulesMax))
                        .compose(query -> routing.query(call, queue.tablet(), query))
                        .thenApply(reply -> QueueRouting.expect(QueueReply.Schedules.class, reply, queue.name()))
                        .thenCompose(found ->
                                describe(call, queue, found.entries()).thenApply(described -> page(found, described))));
    }

    private static Validated<Query> after(String cursor, LocatedResource queue, int schedulesMax) {
        if (cursor.isEmpty()) {
            return Validated.good(new QueueQuery.ListSchedules(queue.id(), 0, 0, schedulesMax));
        }
        var match = CURSOR.matcher(cursor);
        return match.matches()
                ? Validated.good(new QueueQuery.ListSchedules(
                        queue.id(), Long.parseLong(match.group(1)), Long.parseLong(match.group(2)), schedulesMax))
                : QueuePages.foreign();
    }

    private static ListSchedulesResponse page(QueueReply.Schedules schedules, List<Schedule> described) {
        ListSchedulesResponse.Builder page = ListSchedulesResponse.newBuilder().setTotal(schedules.total());
        page.addAllSchedules(described);
        if (schedules.more()) {
            ScheduleEntry last = schedules.entries().get(schedules.entries().size() - 1);
            page.setNextToken(PageTokens.of(last.dueMillis() + "." + last.number()));
        }
        return page.build();
    }

    /** A refusal is not stored: the leader and this listing ask the same policy. */
    private CompletableFuture<List<Schedule>> describe(
            ApiCall call, LocatedResource queue, List<ScheduleEntry> entries) {
        Map<Optional<Creator>, CompletableFuture<String>> refusals = new HashMap<>();
        return Futures.map(entries, entry -> {
            String account =
                    entry.creator().map(Creator::account).orElse(queue.name().account());
            boolean told = call.account().equals(account)
                    || call.account().equals(queue.name().account());
            if (!told || call.caller().identity().trusted()) {
                return CompletableFuture.completedFuture(schedule(entry).build());
            }
            return refusals.computeIfAbsent(
                            entry.creator(), creator -> WorkPermissions.shown(permissions.ofSend(creator, queue)))
                    .thenApply(refusal -> schedule(entry)
                            .setCreator(Creators.arn(entry.creator()))
                            .setLastError(refusal)
                            .build());
        });
    }

    private static Schedule.Builder schedule(ScheduleEntry entry) {
        Schedule.Builder schedule = Schedule.newBuilder()
                .setScheduleId(entry.id())
                .setNextTimestamp(entry.dueMillis())
                .setRuns(entry.runs())
                .setCreatedTimestamp(entry.createdMillis())
                .setMessageBytes(entry.sizeBytes())
                .setMessageGroupId(entry.groupId());
        entry.recurrence().ifPresent(rule -> schedule.setRecurrence(ScheduleTimes.told(rule)));
        return schedule;
    }
}
