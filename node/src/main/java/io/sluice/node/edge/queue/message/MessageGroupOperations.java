package io.sluice.node.edge.queue.message;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.sluice.api.v1.ListMessageGroupsRequest;
import io.sluice.api.v1.ListMessageGroupsResponse;
import io.sluice.api.v1.MessageGroup;
import io.sluice.api.v1.ParkMessageGroupRequest;
import io.sluice.api.v1.ParkMessageGroupResponse;
import io.sluice.api.v1.ReleaseMessageGroupRequest;
import io.sluice.api.v1.ReleaseMessageGroupResponse;
import io.sluice.api.v1.ResumeMessageGroupRequest;
import io.sluice.api.v1.ResumeMessageGroupResponse;
import io.sluice.api.v1.SetGroupPolicyRequest;
import io.sluice.api.v1.SetGroupPolicyResponse;
import io.sluice.api.v1.SkipMessageGroupHeadRequest;
import io.sluice.api.v1.SkipMessageGroupHeadResponse;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.call.Validated;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.resource.PageTokens;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.edge.call.CallIds;
import io.sluice.node.edge.queue.routing.QueueErrors;
import io.sluice.node.edge.queue.routing.QueuePages;
import io.sluice.node.edge.queue.routing.QueueRouting;
import io.sluice.node.model.Format;
import io.sluice.node.model.Limits;
import io.sluice.node.model.queue.GroupChange;
import io.sluice.node.model.queue.GroupEntry;
import io.sluice.node.model.queue.GroupPolicy;
import io.sluice.node.model.queue.GroupState;
import io.sluice.node.model.queue.MessageIdentity;
import io.sluice.node.model.queue.MessageOrigin;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Operations without an AWS equivalent: inspecting and repairing message groups that fail. */
public final class MessageGroupOperations {
    private final QueueRouting routing;
    private final CallIds ids;
    private final Receipts receipts;

    public MessageGroupOperations(QueueRouting routing, CallIds ids, Receipts receipts) {
        this.routing = routing;
        this.ids = ids;
        this.receipts = receipts;
    }

    public CompletableFuture<SetGroupPolicyResponse> setPolicy(ApiCall call, SetGroupPolicyRequest request) {
        return change(
                        call,
                        request.getQueueUrl(),
                        request.getRequestId(),
                        ApiOperation.SET_GROUP_POLICY,
                        queue -> policy(request).compose(policy -> completedFuture(new GroupChange.SetPolicy(policy))))
                .thenApply(reply -> SetGroupPolicyResponse.getDefaultInstance());
    }

    private static Validated<GroupPolicy> policy(SetGroupPolicyRequest request) {
        Optional<GroupPolicy.Action> action = named(GroupPolicy.Action.values(), request.getOnPoison());
        if (action.isEmpty()) {
            return Validated.bad(QueueErrors.value(request.getOnPoison(), "OnPoison", "Must be block, skip or park."));
        }
        int receivesMax = request.getMaxReceiveCount();
        if (action.get() == GroupPolicy.Action.BLOCK) {
            return receivesMax == 0
                    ? Validated.good(GroupPolicy.AWS)
                    : Validated.bad(QueueErrors.value(receivesMax, "MaxReceiveCount", "Must be 0 to block."));
        }
        return receivesMax >= 1 && receivesMax <= Limits.RECEIVES_MAX
                ? Validated.good(new GroupPolicy(action.get(), receivesMax))
                : Validated.bad(QueueErrors.value(
                        receivesMax, "MaxReceiveCount", "Must be between 1 and 1000 to skip or park."));
    }

    public CompletableFuture<SkipMessageGroupHeadResponse> skip(ApiCall call, SkipMessageGroupHeadRequest request) {
        return change(
                        call,
                        request.getQueueUrl(),
                        request.getRequestId(),
                        ApiOperation.SKIP_MESSAGE_GROUP_HEAD,
                        queue -> skipOf(request)
                                .compose(skip -> routing.format(queue.tablet()) >= Format.CHECKED_SKIPS
                                        ? completedFuture(skip)
                                        : checkedBeforehand(call, queue, skip, 0)))
                .thenApply(reply -> SkipMessageGroupHeadResponse.newBuilder()
                        .setMessageId(reply.skipped()
                                .map(origin -> routing.messageIds().of(origin.queue(), origin.sequence()))
                                .orElse(""))
                        .build());
    }

    private Validated<GroupChange.Skip> skipOf(SkipMessageGroupHeadRequest request) {
        String named = request.getMessageId();
        Optional<MessageIdentity> message =
                routing.messageIds().read(named).map(id -> new MessageIdentity(id.queue(), id.sequence()));
        if (message.isEmpty() && !named.isEmpty()) {
            return Validated.bad(QueueErrors.value(named, "MessageId", "It is no message id of this cluster."));
        }
        return group(request.getMessageGroupId())
                .then(group ->
                        Validated.good(new GroupChange.Skip(group, request.getDiscard(), message, message.isEmpty())));
    }

    /** A tablet of an earlier format cannot check a skip, so this reads the first message just before it. */
    private CompletableFuture<GroupChange> checkedBeforehand(
            ApiCall call, LocatedResource queue, GroupChange.Skip skip, long after) {
        var query = new QueueQuery.ListGroups(queue.id(), Optional.empty(), after, Limits.GROUPS_PAGE_MAX);
        return routing.query(call, queue.tablet(), query).thenCompose(reply -> {
            QueueReply.Groups page = QueueRouting.expect(QueueReply.Groups.class, reply, queue.name());
            for (GroupEntry group : page.groups()) {
                if (group.name().equals(skip.group()) && group.head().isPresent()) {
                    return checked(skip, group, group.head().get());
                }
            }
            return page.next() == 0
                    ? ApiFailure.future(QueueErrors.missingGroup(skip.group(), queue.name()))
                    : checkedBeforehand(call, queue, skip, page.next());
        });
    }

    private static CompletableFuture<GroupChange> checked(
            GroupChange.Skip skip, GroupEntry group, MessageOrigin first) {
        if (skip.allows(first, group.headReceives(), group.untilMillis() != 0, group.state() == GroupState.PARKED)) {
            return completedFuture(new GroupChange.Skip(skip.group(), skip.discard()));
        }
        return ApiFailure.future(
                skip.onlyIfStuck()
                        ? QueueErrors.firstOfGroupNotStuck(skip.group())
                        : QueueErrors.notFirstOfGroup(skip.group()));
    }

    public CompletableFuture<ParkMessageGroupResponse> park(ApiCall call, ParkMessageGroupRequest request) {
        return change(
                        call,
                        request.getQueueUrl(),
                        request.getRequestId(),
                        ApiOperation.PARK_MESSAGE_GROUP,
                        queue -> group(request.getMessageGroupId())
                                .compose(group -> completedFuture(new GroupChange.Park(group))))
                .thenApply(reply -> ParkMessageGroupResponse.getDefaultInstance());
    }

    public CompletableFuture<ResumeMessageGroupResponse> resume(ApiCall call, ResumeMessageGroupRequest request) {
        return change(
                        call,
                        request.getQueueUrl(),
                        request.getRequestId(),
                        ApiOperation.RESUME_MESSAGE_GROUP,
                        queue -> group(request.getMessageGroupId())
                                .compose(group -> completedFuture(new GroupChange.Resume(group))))
                .thenApply(reply -> ResumeMessageGroupResponse.getDefaultInstance());
    }

    public CompletableFuture<ReleaseMessageGroupResponse> release(ApiCall call, ReleaseMessageGroupRequest request) {
        String handle = request.getReceiptHandle();
        return change(
                        call,
                        request.getQueueUrl(),
                        request.getRequestId(),
                        ApiOperation.RELEASE_MESSAGE_GROUP,
                        queue -> receipt(queue, handle).compose(CompletableFuture::completedFuture))
                .thenApply(reply -> ReleaseMessageGroupResponse.newBuilder()
                        .setReleased((int) reply.messages())
                        .build());
    }

    private Validated<GroupChange> receipt(LocatedResource queue, String handle) {
        ApiError unready = receipts.unready();
        return unready != null
                ? Validated.bad(unready)
                : receipts.open(queue.id(), handle).then(receipt -> Validated.good(new GroupChange.Release(receipt)));
    }

    private static Validated<String> group(String group) {
        if (group.isEmpty()) {
            return Validated.bad(QueueErrors.missing("MessageGroupId"));
        }
        ApiError problem = IdValidator.problem(group);
        return problem == null ? Validated.good(group) : Validated.bad(problem);
    }

    private CompletableFuture<QueueReply.GroupChanged> change(
            ApiCall call,
            String queueUrl,
            String requestId,
            ApiOperation operation,
            Function<LocatedResource, CompletableFuture<GroupChange>> read) {
        return routing.locate(call, queueUrl).thenCompose(queue -> {
            boolean ofTenants =
                    operation == ApiOperation.PARK_MESSAGE_GROUP || operation == ApiOperation.RESUME_MESSAGE_GROUP;
            if (!queue.isFifo() && !ofTenants) {
                return ApiFailure.future(QueueErrors.noGroups());
            }
            return read.apply(queue)
                    .thenCompose(change -> ids.of(call, requestId, operation, queue.name())
                            .compose(id -> routing.execute(
                                    call, queue, id.only(), new QueueCommand.ChangeGroups(queue.id(), change))))
                    .thenApply(reply -> QueueRouting.expect(QueueReply.GroupChanged.class, reply, queue.name()));
        });
    }

    public CompletableFuture<ListMessageGroupsResponse> list(ApiCall call, ListMessageGroupsRequest request) {
        int groupsMax = request.hasMaxResults() ? request.getMaxResults() : Limits.GROUPS_PAGE_MAX;
        ApiError problem = QueuePages.lengthProblem(groupsMax, Limits.GROUPS_PAGE_MAX);
        if (problem != null) {
            return ApiFailure.future(problem);
        }
        Optional<GroupState> state = named(GroupState.values(), request.getState());
        if (state.isEmpty() && !request.getState().isEmpty()) {
            return ApiFailure.future(QueueErrors.value(
                    request.getState(),
                    "State",
                    "Must be ready, busy, blocked, delayed, limited or parked, if provided."));
        }
        return QueuePages.after(request.getNextToken())
                .then(MessageGroupOperations::number)
                .compose(after -> routing.locate(call, request.getQueueUrl())
                        .thenCompose(queue -> routing.query(
                                        call,
                                        queue.tablet(),
                                        new QueueQuery.ListGroups(queue.id(), state, after, groupsMax))
                                .thenApply(reply ->
                                        page(QueueRouting.expect(QueueReply.Groups.class, reply, queue.name())))));
    }

    private static Validated<Long> number(String token) {
        if (token.isEmpty()) {
            return Validated.good(0L);
        }
        return token.matches("[0-9]{1,18}") ? Validated.good(Long.parseLong(token)) : QueuePages.foreign();
    }

    private ListMessageGroupsResponse page(QueueReply.Groups groups) {
        ListMessageGroupsResponse.Builder page = ListMessageGroupsResponse.newBuilder()
                .setOnPoison(text(groups.policy().action()))
                .setMaxReceiveCount(groups.policy().receivesMax())
                .setParkedGroups(groups.parked());
        for (GroupEntry group : groups.groups()) {
            page.addGroups(MessageGroup.newBuilder()
                    .setMessageGroupId(group.name())
                    .setState(text(group.state()))
                    .setVisible(group.visible())
                    .setInFlight(group.inFlight())
                    .setDelayed(group.delayed())
                    .setHeadMessageId(group.head()
                            .map(origin -> routing.messageIds().of(origin.queue(), origin.sequence()))
                            .orElse(""))
                    .setHeadReceiveCount(group.headReceives())
                    .setSinceTimestamp(group.sinceMillis())
                    .setBlockedUntilTimestamp(group.untilMillis()));
        }
        if (groups.next() != 0) {
            page.setNextToken(PageTokens.of(Long.toString(groups.next())));
        }
        return page.build();
    }

    private static String text(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    private static <E extends Enum<E>> Optional<E> named(E[] values, String text) {
        for (E value : values) {
            if (text(value).equals(text)) {
                return Optional.of(value);
            }
        }
        return Optional.empty();
    }
}
