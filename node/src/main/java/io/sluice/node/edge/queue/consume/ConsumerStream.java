package io.sluice.node.edge.queue.consume;

import io.grpc.SynchronizationContext;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.sluice.api.v1.ConsumeRelease;
import io.sluice.api.v1.ConsumeRequest;
import io.sluice.api.v1.ConsumeResponse;
import io.sluice.api.v1.ConsumeStart;
import io.sluice.api.v1.ConsumeStarted;
import io.sluice.node.api.access.Caller;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.call.Failures;
import io.sluice.node.api.queue.UnsettledMessages;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.edge.call.StatusMapping;
import io.sluice.node.edge.queue.message.MessageView;
import io.sluice.node.edge.queue.routing.QueueErrors;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One stream of a consumer, from open to close. All events of the client, the cluster and timers run in one
 * {@link SynchronizationContext}, so there are no locks.
 *
 * <p>Memory is bounded: one poll at a time, at most {@link #STEPS_MAX} unanswered client requests, after which no more
 * are read, and a bounded {@link UnsettledMessages}.
 */
final class ConsumerStream implements StreamObserver<ConsumeRequest>, ConsumeStream {
    /** Maximum number of client requests that are executed at a time. */
    private static final int STEPS_MAX = 16;

    /** Interval at which the caller's access is checked again. */
    private static final long REVIEW_MILLIS = 5_000;

    private final ConsumeServices shared;
    private final Consumer<ConsumerStream> onEnd;
    private final Supplier<CompletableFuture<Caller>> caller;
    private final ServerCallStreamObserver<ConsumeResponse> out;
    private final SynchronizationContext order;
    private @Nullable Session session;
    private boolean begun;
    /** Whether the caller's access must be checked periodically. */
    private volatile boolean judged;
    /** Whether a client request was asked for and has not arrived yet. */
    private boolean awaiting;

    /** Whether the client has said that no handler saw the messages that it has not settled. */
    private boolean restIsUnseen;

    /** See {@link ConsumeStart#getKeepLeases}. */
    private volatile boolean keepsLeases;

    private volatile @Nullable ApiError visibilityDenial;

    /** The caller as of the last review. */
    private volatile @Nullable Caller authenticated;

    private State state = State.OPEN;

    ConsumerStream(
            ConsumeServices shared,
            Consumer<ConsumerStream> onEnd,
            Supplier<CompletableFuture<Caller>> caller,
            ServerCallStreamObserver<ConsumeResponse> out) {
        this.shared = shared;
        this.onEnd = onEnd;
        this.caller = caller;
        this.out = out;
        this.order = new SynchronizationContext((thread, thrown) -> fail(Failures.error(thrown)));
    }

    private enum State {
        OPEN,
        /** The client has closed its side: running requests are completed, then the stream ends. */
        CLOSING,
        ENDED
    }

    /** The parts of the stream that exist once the queue is found. */
    private record Session(
            LocatedResource queue,
            ConsumePolls polls,
            ConsumeSettlement settling,
            UnsettledMessages held,
            @Nullable LeaseKeeper keeper) {}

    /** Initializes the stream. Must be called within the gRPC call that opens it. */
    void open() {
        out.disableAutoRequest();
        out.setOnReadyHandler(() -> inOrder(this::proceed));
        out.setOnCancelHandler(() -> inOrder(this::abandon));
        awaiting = true;
        // Nothing is read from a stranger, who could otherwise keep the stream open.
        var unused = caller.get()
                .whenComplete((known, thrown) -> inOrder(() -> {
                    if (thrown == null) {
                        out.request(1);
                    } else {
                        fail(Failures.error(thrown));
                    }
                }));
    }

    @Override
    public void onNext(ConsumeRequest request) {
        inOrder(() -> step(request));
    }

    @Override
    public void onError(Throwable thrown) {
        inOrder(this::abandon);
    }

    @Override
    public void onCompleted() {
        inOrder(this::close);
    }

    /**
     * Ends the stream because the node is shutting down. The messages stay leased, and the client reconnects to another
     * node.
     */
    void stop() {
        inOrder(() -> interrupt("The node is stopping."));
    }

    private void interrupt(String why) {
        if (end()) {
            out.onError(StatusMapping.exception(new ApiError(ErrorShape.SERVICE_UNAVAILABLE, why)));
        }
    }

    @Override
    public void inOrder(Runnable event) {
        order.execute(event);
    }

    @Override
    public boolean isReady() {
        return out.isReady();
    }

    @Override
    public boolean isOver() {
        return state != State.OPEN;
    }

    @Override
    public boolean listens() {
        return awaiting;
    }

    @Override
    public void send(ConsumeResponse response) {
        if (state != State.ENDED) {
            out.onNext(response);
        }
    }

    @Override
    public void fail(ApiError error) {
        if (end()) {
            release();
            out.onError(StatusMapping.exception(error));
        }
    }

    @Override
    public void proceed() {
        Session current = session;
        if (current == null || state == State.ENDED) {
            return;
        }
        if (state == State.CLOSING) {
            complete(current);
        } else if (out.isReady()) {
            current.polls().poll();
            read(current);
        } else if (current.keeper() != null) {
            // Keep reading heartbeats from a session whose client accepts no messages at the moment.
            read(current);
        }
        current.polls().keepQueue();
    }

    private void read(Session current) {
        if (!awaiting && current.settling().underWay() < STEPS_MAX) {
            awaiting = true;
            out.request(1);
        }
    }

    private void step(ConsumeRequest request) {
        awaiting = false;
        if (isOver()) {
            return;
        }
        Session current = session;
        if (current != null && current.keeper() != null) {
            current.keeper().heard();
        }
        boolean first = request.getStepCase() == ConsumeRequest.StepCase.START;
        if (first && !begun) {
            start(request.getStart());
        } else if (first || current == null) {
            fail(QueueErrors.invalid("The first step of a stream, and only the first, must be start."));
        } else if (request.hasFinish()) {
            restIsUnseen = true;
            close();
        } else {
            ApiError error = step(current, request);
            if (error != null) {
                fail(error);
            }
            proceed();
        }
    }

    private @Nullable ApiError step(Session current, ConsumeRequest request) {
        return switch (request.getStepCase()) {
            case CREDIT -> {
                int outstanding = current.polls().credit();
                ApiError wrong = ConsumeRequests.credit(request.getCredit(), outstanding);
                ApiError error =
                        wrong == null ? ConsumeRequests.room(request.getCredit(), outstanding, current.held()) : wrong;
                if (error == null) {
                    current.polls().grant(request.getCredit().getMessages());
                }
                yield error;
            }
            case ACKNOWLEDGE -> {
                var step = request.getAcknowledge();
                ApiError error = ConsumeRequests.acknowledge(step);
                if (error == null) {
                    current.settling().acknowledge(step.getReceiptHandlesList(), step.getTag());
                }
                yield error;
            }
            case EXTEND -> {
                var step = request.getExtend();
                ApiError error = ConsumeRequests.extend(step);
                if (error == null) {
                    current.settling().extend(step.getReceiptHandlesList(), step.getVisibilityTimeout(), step.getTag());
                }
                yield error;
            }
            case DELETE_AND_SEND -> {
                var step = request.getDeleteAndSend();
                ApiError error = ConsumeRequests.deleteAndSend(step);
                if (error == null) {
                    current.settling().deleteAndSend(step, Objects.requireNonNull(authenticated));
                }
                yield error;
            }
            case RELEASE -> release(current, request.getRelease());
            case HEARTBEAT, FINISH -> null;
            case START, STEP_NOT_SET -> QueueErrors.invalid("A step of the stream has no content.");
        };
    }

    private static @Nullable ApiError release(Session current, ConsumeRelease step) {
        ApiError error = ConsumeRequests.release(step);
        if (error != null) {
            return error;
        }
        current.polls().returnUnpushed();
        if (step.getUnseen()) {
            current.settling().returnUnseen(step.getReceiptHandlesList(), step.getTag());
        } else {
            current.settling().release(step);
        }
        return null;
    }

    private void start(ConsumeStart start) {
        begun = true;
        keepsLeases = start.getKeepLeases() && start.getHeartbeatSeconds() == 0;
        ApiError wrong = ConsumeRequests.start(start);
        ApiError error = wrong == null ? shared.receipts().unready() : wrong;
        if (error != null) {
            fail(error);
            return;
        }
        var unused = locate(start.getQueueUrl())
                .thenCombine(shared.view(start), (queue, view) -> session(queue, view, start))
                .whenComplete((made, thrown) -> inOrder(() -> {
                    started(made, thrown);
                    reviewLater(start.getQueueUrl());
                }));
    }

    private CompletableFuture<LocatedResource> locate(String queueUrl) {
        return caller.get().thenCompose(known -> {
            judged = !known.identity().trusted();
            authenticated = known;
            return shared.locate(known, queueUrl).thenCompose(queue -> checkChangeVisibility(known, queue));
        });
    }

    /** A refusal lasts for the stream, or each review would log it again. */
    private CompletableFuture<LocatedResource> checkChangeVisibility(Caller known, LocatedResource queue) {
        if (visibilityDenial != null) {
            return CompletableFuture.completedFuture(queue);
        }
        return shared.requireChangeVisibility(known, queue).handle((allowed, thrown) -> {
            if (thrown != null) {
                ApiError error = Failures.error(thrown);
                if (!keepsLeases || !StatusMapping.refusesCaller(error)) {
                    throw new ApiFailure(error);
                }
                visibilityDenial = error;
            }
            return queue;
        });
    }

    @Override
    public @Nullable ApiError visibilityDenial() {
        return visibilityDenial;
    }

    private void reviewLater(String queueUrl) {
        if (judged) {
            shared.later(() -> inOrder(() -> review(queueUrl)), REVIEW_MILLIS);
        }
    }

    /** Ends the stream if the caller's key was deleted or no longer allows the operation. */
    private void review(String queueUrl) {
        if (state == State.ENDED) {
            return;
        }
        var unused = locate(queueUrl)
                .whenComplete((queue, thrown) -> inOrder(() -> {
                    Optional<ApiError> refusal =
                            Optional.ofNullable(thrown).map(Failures::error).filter(StatusMapping::refusesCaller);
                    // Other errors, such as an unreachable cluster or a deleted queue, are left to the polls.
                    refusal.ifPresentOrElse(this::refuse, () -> reviewLater(queueUrl));
                }));
    }

    /** A client whose token has expired has a new one, and goes on with its messages on another stream. */
    private void refuse(ApiError error) {
        if (error.shape() == ErrorShape.EXPIRED_TOKEN) {
            interrupt(error.text());
        } else {
            fail(error);
        }
    }

    private Session session(LocatedResource queue, MessageView view, ConsumeStart start) {
        UnsettledMessages held = new UnsettledMessages(LeaseKeeper.leaseSeconds(start));
        return new Session(
                queue,
                new ConsumePolls(shared, this, queue, view, held, start),
                new ConsumeSettlement(shared, this, queue, held),
                held,
                LeaseKeeper.of(start, shared, this, queue, held));
    }

    private void started(@Nullable Session made, @Nullable Throwable thrown) {
        if (made == null) {
            fail(Failures.error(thrown == null ? new IllegalStateException("no queue") : thrown));
            return;
        }
        session = made;
        if (state == State.OPEN) {
            send(ConsumeResponse.newBuilder()
                    .setStarted(ConsumeStarted.newBuilder()
                            .setNodeId(shared.nodeId())
                            .setReturnsUnseen(true)
                            .setSession(made.keeper() != null))
                    .build());
            if (made.keeper() != null) {
                made.keeper().checkLeases();
            }
        }
        proceed();
    }

    /** The client has disconnected: returns its messages to the queue, unless it keeps its leases. */
    private void abandon() {
        if (end()) {
            release();
        }
    }

    private void close() {
        if (state != State.OPEN) {
            return;
        }
        state = State.CLOSING;
        Session current = session;
        if (current != null) {
            current.polls().stop();
        } else if (!begun && end()) {
            out.onCompleted();
        }
        proceed();
    }

    /** Closes the stream after its messages have been returned, so that the client can rely on it. */
    private void complete(Session current) {
        if (current.settling().underWay() == 0 && end()) {
            var unused = shared.release(current.queue(), current.held(), restIsUnseen)
                    .whenComplete((done, thrown) -> inOrder(out::onCompleted));
        }
    }

    private void release() {
        Session current = session;
        if (current != null && (!keepsLeases || restIsUnseen)) {
            var unused = shared.release(current.queue(), current.held(), restIsUnseen);
        }
    }

    /** Marks the stream as ended; false if it already was. */
    private boolean end() {
        if (state == State.ENDED) {
            return false;
        }
        state = State.ENDED;
        onEnd.accept(this);
        Session current = session;
        if (current != null) {
            current.polls().stop();
        }
        return true;
    }
}
