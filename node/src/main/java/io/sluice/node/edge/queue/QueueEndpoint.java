package io.sluice.node.edge.queue;

import io.grpc.ServerCallHandler;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ServerCalls;
import io.sluice.api.v1.ConsumeRequest;
import io.sluice.api.v1.ConsumeResponse;
import io.sluice.api.v1.CreateQueueRequest;
import io.sluice.api.v1.QueueServiceGrpc;
import io.sluice.node.api.access.Caller;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.encryption.PayloadCipher;
import io.sluice.node.api.message.Digests;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.edge.call.AuditLog;
import io.sluice.node.edge.call.Authenticator;
import io.sluice.node.edge.call.CallDeadlines;
import io.sluice.node.edge.call.CallIds;
import io.sluice.node.edge.creator.WorkPermissions;
import io.sluice.node.edge.output.OutputChecks;
import io.sluice.node.edge.output.OutputOperations;
import io.sluice.node.edge.queue.browse.BrowseOperations;
import io.sluice.node.edge.queue.consume.ConsumeServices;
import io.sluice.node.edge.queue.consume.ConsumerStreams;
import io.sluice.node.edge.queue.message.ExtendedQueues;
import io.sluice.node.edge.queue.message.MessageGroupOperations;
import io.sluice.node.edge.queue.message.MessageValidator;
import io.sluice.node.edge.queue.message.MessageView;
import io.sluice.node.edge.queue.message.Receipts;
import io.sluice.node.edge.queue.message.ReceiveOperations;
import io.sluice.node.edge.queue.message.SendOperations;
import io.sluice.node.edge.queue.message.SettleOperations;
import io.sluice.node.edge.queue.message.TraceOperations;
import io.sluice.node.edge.queue.policy.PermissionOperations;
import io.sluice.node.edge.queue.redrive.DeadLetterSources;
import io.sluice.node.edge.queue.redrive.DeadLetterTargets;
import io.sluice.node.edge.queue.redrive.MoveOperations;
import io.sluice.node.edge.queue.redrive.RedriveOperations;
import io.sluice.node.edge.queue.routing.QueueAddresses;
import io.sluice.node.edge.queue.routing.QueueRouting;
import io.sluice.node.edge.queue.schedule.ScheduleOperations;
import io.sluice.node.edge.queue.schedule.ScheduleTimes;
import io.sluice.node.edge.resource.ResourceAuthorizer;
import io.sluice.node.edge.resource.ServiceBinder;
import io.sluice.node.edge.resource.ServiceEndpoint;
import io.sluice.node.edge.resource.ServiceParts;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.ResourceKind;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Serves {@code QueueService}: the unary operations of AWS, our own, and {@code Consume}. Never blocks. */
public final class QueueEndpoint implements ServiceEndpoint {
    private final Parts parts;
    private final QueueLifecycle lifecycle;
    private final QueueDirectory directory;
    private final QueueSettings settings;
    private final TagOperations tags;
    private final PermissionOperations permissions;
    private final SendOperations sends;
    private final ReceiveOperations receives;
    private final SettleOperations settling;
    private final OutputOperations outputs;
    private final DeadLetterSources sources;
    private final MoveOperations moves;
    private final BrowseOperations browse;
    private final RedriveOperations redrives;
    private final ScheduleOperations schedules;
    private final TraceOperations traces;
    private final MessageGroupOperations groups;
    private final DeliveryOperations delivery;
    private final ConsumeServices consuming;
    private final ConsumerStreams sessions;
    private final QueueRouting routing;

    private final WorkPermissions work;

    /**
     * The dependencies of the endpoint.
     *
     * @param callers authenticates the callers of gRPC calls
     * @param grpcAddresses {@code host:port} of each node's public gRPC API
     * @param timer runs short tasks only
     * @param clockMillis epoch milliseconds, to compute the first run of recurring schedules
     */
    public record Parts(
            NodeId node,
            Router router,
            Authenticator callers,
            QueueAddresses addresses,
            Receipts receipts,
            CallIds ids,
            CallDeadlines times,
            Function<NodeId, String> grpcAddresses,
            Pauses pauses,
            ScheduledExecutorService timer,
            LongSupplier clockMillis,
            MemoryBudget memory,
            PayloadCipher cipher,
            AuditLog.Gate audit) {
        ServiceParts ofAnyKind() {
            return new ServiceParts(
                    router,
                    addresses.region(),
                    callers,
                    ids,
                    times,
                    grpcAddresses,
                    timer,
                    clockMillis,
                    memory,
                    cipher,
                    audit);
        }
    }

    public QueueEndpoint(Parts parts) {
        ResourceAuthorizer authorizer = new ResourceAuthorizer(
                parts.router(), parts.addresses().region(), QueueRouting.POLICIES, parts.timer(), parts.clockMillis());
        this.routing = new QueueRouting(parts.router(), parts.addresses(), authorizer);
        this.work = new WorkPermissions(
                parts.router(), parts.addresses().region(), parts.clockMillis(), QueueRouting.POLICIES);
        Digests digests = new Digests();
        CallIds ids = parts.ids();
        MessageValidator validator = new MessageValidator(digests, parts.cipher());
        MessageView.Maker views = new MessageView.Maker(
                parts.receipts(),
                digests,
                parts.addresses(),
                routing.messageIds(),
                parts.cipher(),
                parts.clockMillis());
        this.parts = parts;
        DeadLetterTargets targets = new DeadLetterTargets(routing, parts.addresses(), parts.timer());
        this.lifecycle = new QueueLifecycle(routing, parts.addresses(), ids, targets, parts.pauses(), parts.timer());
        this.directory = new QueueDirectory(routing, parts.addresses());
        this.settings = new QueueSettings(routing, parts.addresses(), ids, targets);
        this.sources = new DeadLetterSources(routing, parts.addresses());
        this.moves = new MoveOperations(routing, parts.addresses(), ids, work);
        this.browse = new BrowseOperations(routing, parts.addresses(), parts.cipher());
        this.redrives = new RedriveOperations(routing, parts.addresses(), ids);
        this.tags = new TagOperations(routing, ids);
        this.traces = new TraceOperations(routing);
        this.schedules = new ScheduleOperations(
                routing, ids, validator, digests, new ScheduleTimes(parts.clockMillis()), parts.cipher(), work);
        this.permissions = new PermissionOperations(routing, parts.addresses(), ids);
        this.sends = new SendOperations(routing, ids, validator, new ExtendedQueues(routing, parts.clockMillis()));
        this.receives = new ReceiveOperations(routing, ids, parts.receipts(), views);
        this.settling = new SettleOperations(routing, ids, parts.receipts());
        this.groups = new MessageGroupOperations(routing, ids, parts.receipts());
        this.delivery = new DeliveryOperations(routing, ids);
        OutputChecks checks = new OutputChecks(parts.ofAnyKind(), routing, validator);
        this.outputs = new OutputOperations(routing, ids, parts.receipts(), checks);
        this.consuming = new ConsumeServices(
                parts.router(), routing, ids, views, parts.node(), parts.timer(), parts.memory(), checks);
        this.sessions = new ConsumerStreams(consuming);
    }

    public Receipts receipts() {
        return parts.receipts();
    }

    public QueueRouting routing() {
        return routing;
    }

    public WorkPermissions workPermissions() {
        return work;
    }

    public SendOperations sends() {
        return sends;
    }

    public ConsumeServices consuming() {
        return consuming;
    }

    @Override
    public void stopWaiting() {
        sessions.stop();
        routing.endPolls();
    }

    @Override
    public ServerServiceDefinition bindService() {
        ServiceBinder service = parts.ofAnyKind().binder(QueueServiceGrpc.getServiceDescriptor(), ResourceKind.QUEUE);
        service.unary(QueueServiceGrpc.getCreateQueueMethod(), lifecycle::create);
        service.unary(QueueServiceGrpc.getDeleteQueueMethod(), lifecycle::delete);
        service.unary(QueueServiceGrpc.getPurgeQueueMethod(), lifecycle::purge);
        service.unary(QueueServiceGrpc.getGetQueueUrlMethod(), directory::url);
        service.unary(QueueServiceGrpc.getListQueuesMethod(), directory::list);
        service.unary(QueueServiceGrpc.getGetQueueAttributesMethod(), settings::get);
        service.unary(QueueServiceGrpc.getSetQueueAttributesMethod(), settings::set);
        service.unary(QueueServiceGrpc.getTagQueueMethod(), tags::tag);
        service.unary(QueueServiceGrpc.getUntagQueueMethod(), tags::untag);
        service.unary(QueueServiceGrpc.getListQueueTagsMethod(), tags::list);
        service.unary(QueueServiceGrpc.getAddPermissionMethod(), permissions::add);
        service.unary(QueueServiceGrpc.getRemovePermissionMethod(), permissions::remove);
        service.unary(QueueServiceGrpc.getSendMessageMethod(), sends::send);
        service.unary(QueueServiceGrpc.getSendMessageBatchMethod(), sends::sendBatch);
        service.unary(
                QueueServiceGrpc.getReceiveMessageMethod(),
                request -> parts.times().deadlineNanos(ReceiveOperations.waitMillisMax(request)),
                receives::receive);
        service.unary(QueueServiceGrpc.getDeleteMessageMethod(), settling::delete);
        service.unary(QueueServiceGrpc.getDeleteMessageBatchMethod(), settling::deleteBatch);
        service.unaryAs(QueueServiceGrpc.getDeleteAndSendMethod(), OutputOperations.DELETE, outputs::deleteAndSend);
        service.unaryAs(
                QueueServiceGrpc.getDeleteAndSendBatchMethod(), OutputOperations.DELETE, outputs::deleteAndSendBatch);
        service.unary(QueueServiceGrpc.getChangeMessageVisibilityMethod(), settling::hide);
        service.unary(QueueServiceGrpc.getChangeMessageVisibilityBatchMethod(), settling::hideBatch);
        service.unary(QueueServiceGrpc.getListDeadLetterSourceQueuesMethod(), sources::list);
        service.unary(QueueServiceGrpc.getStartMessageMoveTaskMethod(), moves::start);
        service.unary(QueueServiceGrpc.getListMessageMoveTasksMethod(), moves::list);
        service.unary(QueueServiceGrpc.getCancelMessageMoveTaskMethod(), moves::cancel);
        service.unary(QueueServiceGrpc.getListDeadLetterGroupsMethod(), redrives::groups);
        service.unary(QueueServiceGrpc.getRedriveDeadLettersMethod(), redrives::redrive);
        service.unary(QueueServiceGrpc.getUndoRedriveMethod(), redrives::undo);
        service.unary(QueueServiceGrpc.getMoveMessagesMethod(), redrives::move);
        service.unary(QueueServiceGrpc.getDiscardMessagesMethod(), redrives::discard);
        service.unary(QueueServiceGrpc.getScheduleMessageMethod(), schedules::schedule);
        service.unary(QueueServiceGrpc.getCancelScheduleMethod(), schedules::cancel);
        service.unary(QueueServiceGrpc.getRescheduleMessageMethod(), schedules::reschedule);
        service.unary(QueueServiceGrpc.getGetScheduleMethod(), schedules::get);
        service.unary(QueueServiceGrpc.getListSchedulesMethod(), schedules::list);
        service.unary(QueueServiceGrpc.getTraceMessageMethod(), traces::trace);
        service.unary(QueueServiceGrpc.getBrowseMessagesMethod(), browse::browse);
        service.unary(QueueServiceGrpc.getSearchMessagesMethod(), browse::search);
        service.unary(QueueServiceGrpc.getSetGroupPolicyMethod(), groups::setPolicy);
        service.unary(QueueServiceGrpc.getListMessageGroupsMethod(), groups::list);
        service.unary(QueueServiceGrpc.getSkipMessageGroupHeadMethod(), groups::skip);
        service.unary(QueueServiceGrpc.getParkMessageGroupMethod(), groups::park);
        service.unary(QueueServiceGrpc.getResumeMessageGroupMethod(), groups::resume);
        service.unary(QueueServiceGrpc.getReleaseMessageGroupMethod(), groups::release);
        service.unary(QueueServiceGrpc.getSetDeliveryMethod(), delivery::set);
        service.unary(QueueServiceGrpc.getGetDeliveryMethod(), delivery::get);
        return service.streaming(QueueServiceGrpc.getConsumeMethod(), consume()).build();
    }

    private ServerCallHandler<ConsumeRequest, ConsumeResponse> consume() {
        return (call, headers) -> {
            // Called repeatedly, because the caller's key may be deleted while the stream is open.
            Supplier<CompletableFuture<Caller>> caller = () -> parts.callers().of(headers, call.getAttributes());
            return ServerCalls.<ConsumeRequest, ConsumeResponse>asyncBidiStreamingCall(
                            responses -> sessions.open(caller, responses))
                    .startCall(call, headers);
        };
    }

    /** Validates a queue without creating it, and returns its attributes as they would be stored. */
    public SortedMap<String, String> check(ApiCall call, CreateQueueRequest request) {
        try {
            return lifecycle.check(call, request);
        } catch (ApiFailure e) {
            throw new ApiFailure(QueueAttributes.explained(e.error(), request.getAttributesMap()));
        }
    }
}
