package io.sluice.node.edge.stream.group;

import com.google.common.util.concurrent.MoreExecutors;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.sluice.api.v1.ConsumeStreamRequest;
import io.sluice.api.v1.ConsumeStreamResponse;
import io.sluice.api.v1.GroupHeartbeat;
import io.sluice.api.v1.ShardCheckpoint;
import io.sluice.node.api.access.Caller;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.call.Failures;
import io.sluice.node.api.stream.RecordMessages;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.edge.call.StatusMapping;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One call of ConsumeStream: passes requests to its session, and ends it when the caller falls silent. */
final class ConsumeCall implements StreamObserver<ConsumeStreamRequest>, SessionPeer {
    /** Requests that are taken from the connection before they are done. */
    private static final int REQUESTS_MAX = 256;

    private static final int HEARTBEAT_MILLIS = 1_000;
    private static final int UNREAD_MILLIS_MAX = 300_000;

    private final GroupServices services;
    private final GroupSessions sessions;
    private final Supplier<CompletableFuture<Caller>> caller;
    private final ServerCallStreamObserver<ConsumeStreamResponse> responses;
    private final Executor serial;

    /** Requests that come during the join wait for this. */
    private final CompletableFuture<GroupSession> session = new CompletableFuture<>();

    private CompletableFuture<?> authorizing = CompletableFuture.allOf();
    private @Nullable JoinRequest request;
    private long ageMillis;
    private long heardMillis;
    private long readyMillis;
    private int checkpoints;
    private int withheld;
    private boolean halfClosed;
    private volatile boolean closed;

    ConsumeCall(
            GroupServices services,
            GroupSessions sessions,
            Supplier<CompletableFuture<Caller>> caller,
            ServerCallStreamObserver<ConsumeStreamResponse> responses) {
        this.services = services;
        this.sessions = sessions;
        this.caller = caller;
        this.responses = responses;
        this.serial = MoreExecutors.newSequentialExecutor(services.local().readers());
    }

    void start() {
        responses.disableAutoRequest();
        responses.setOnCancelHandler(() -> stop("The call was cancelled."));
        responses.setOnReadyHandler(() -> run(() -> {
            readyMillis = ageMillis;
            requestMore();
            joined().ifPresent(GroupSession::resume);
        }));
        // Nothing is read from a stranger.
        var unused = onFailure(caller.get().thenRun(() -> responses.request(REQUESTS_MAX)), error -> true);
    }

    boolean isClosed() {
        return closed;
    }

    void stop(String why) {
        run(() -> ended(GroupSession.unavailable(why)));
    }

    @Override
    public void onNext(ConsumeStreamRequest next) {
        run(() -> {
            heardMillis = ageMillis;
            withheld++;
            StreamErrors.require(
                    next.hasJoin() == (request == null), "The first request must be a join, and no other.");
            switch (next.getStepCase()) {
                case JOIN -> join(new JoinRequest(services, caller, next.getJoin()));
                case POLL -> joined().ifPresent(joined -> joined.poll(next.getPoll()));
                case CHECKPOINT -> checkpoint(next.getCheckpoint());
                case HEARTBEAT -> {}
                case STEP_NOT_SET -> throw StreamErrors.invalid("The request has no step that this node knows.");
            }
            requestMore();
        });
    }

    @Override
    public void onError(Throwable thrown) {
        stop("The call broke.");
    }

    @Override
    public void onCompleted() {
        run(() -> {
            halfClosed = true;
            completeIfDone();
        });
    }

    void tick() {
        run(() -> {
            ageMillis += GroupSession.TICK_MILLIS;
            if (responses.isReady()) {
                readyMillis = ageMillis;
            }
            if (checkpoints >= REQUESTS_MAX) {
                heardMillis = ageMillis; // it cannot be heard now
            }
            if (ageMillis - heardMillis >= (request == null ? GroupSession.TIMEOUT_MILLIS_MIN : request.timeoutMillis())
                    || ageMillis - readyMillis > UNREAD_MILLIS_MAX) {
                ended(GroupSession.unavailable("The member has sent or read nothing for too long."));
            } else if (ageMillis % HEARTBEAT_MILLIS == 0 && request != null) {
                send(ConsumeStreamResponse.newBuilder()
                        .setHeartbeat(GroupHeartbeat.getDefaultInstance())
                        .build());
                if (authorizing.isDone()) {
                    authorizing = onFailure(request.authorize(), ApiError::senderFault);
                }
            }
        });
    }

    private void join(JoinRequest checked) {
        request = checked;
        authorizing = onFailure(
                checked.authorize().thenCompose(stream -> {
                    ConsumerCommand.Join join = sessions.joining(
                            stream,
                            checked.given().getGroupName(),
                            checked.given().getMemberName(),
                            checked.timeoutMillis());
                    return checked.join(stream, join)
                            .thenRunAsync(() -> session.complete(sessions.open(stream, join, this, serial)), serial);
                }),
                error -> true);
    }

    private void checkpoint(ShardCheckpoint given) {
        checkpoints++;
        JoinRequest checked = Objects.requireNonNull(request);
        ShardCheckpoint checkpoint = given.toBuilder()
                .setFailure(RecordMessages.shortened(given.getFailure()))
                .build();
        var unused = onFailure(
                session.thenAccept(
                        joined -> joined.checkpoint(checkpoint, () -> checked.deadLetter(joined.stream(), checkpoint))),
                error -> true);
    }

    @Override
    public int recordsMax() {
        return Objects.requireNonNull(request).recordsMax();
    }

    @Override
    public boolean isReady() {
        return responses.isReady();
    }

    @Override
    public void send(ConsumeStreamResponse response) {
        if (closed) {
            return;
        }
        responses.onNext(response);
        if (response.hasCheckpointed()) {
            checkpoints--;
            requestMore();
            completeIfDone();
        }
    }

    @Override
    public void ended(ApiError reason) {
        if (!closed) {
            closed = true;
            var unused = session.thenCompose(GroupSession::leave);
            responses.onError(StatusMapping.exception(reason));
        }
    }

    private void requestMore() {
        if (withheld > checkpoints && responses.isReady()) {
            responses.request(withheld - checkpoints);
            withheld = checkpoints;
        }
    }

    private void completeIfDone() {
        if (halfClosed && checkpoints == 0) {
            closed = true;
            CompletableFuture<?> left = session.thenCompose(GroupSession::leave);
            var unused = (session.isDone() ? left : authorizing)
                    .whenCompleteAsync((done, thrown) -> responses.onCompleted(), serial);
        }
    }

    private Optional<GroupSession> joined() {
        return Optional.ofNullable(session.getNow(null));
    }

    private CompletableFuture<?> onFailure(CompletableFuture<?> step, Predicate<ApiError> ends) {
        return step.whenComplete((done, thrown) -> Optional.ofNullable(thrown)
                .map(Failures::error)
                .filter(ends)
                .ifPresent(error -> run(() -> ended(retryableIfExpired(error)))));
    }

    /** A member whose token expires during the call has a new one, and joins again. */
    private ApiError retryableIfExpired(ApiError error) {
        return error.shape() == ErrorShape.EXPIRED_TOKEN && joined().isPresent()
                ? GroupSession.unavailable(error.text())
                : error;
    }

    private void run(Runnable task) {
        serial.execute(() -> {
            try {
                if (!closed) {
                    task.run();
                }
            } catch (RuntimeException e) {
                ended(Failures.error(e));
            }
        });
    }
}
