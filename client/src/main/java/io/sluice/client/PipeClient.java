package io.sluice.client;

import io.grpc.MethodDescriptor;
import io.sluice.api.v1.CheckDefinitionRequest;
import io.sluice.api.v1.ConsumerGroupServiceGrpc;
import io.sluice.api.v1.CreatePipeRequest;
import io.sluice.api.v1.DefinitionServiceGrpc;
import io.sluice.api.v1.DeletePipeRequest;
import io.sluice.api.v1.ListPipesRequest;
import io.sluice.api.v1.ListPipesResponse;
import io.sluice.api.v1.PipeLink;
import io.sluice.api.v1.SetPipePausedRequest;
import io.sluice.api.v1.StreamPipe;
import io.sluice.api.v1.UpdatePipeRequest;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The pipes of streams and queues. Thread-safe; calls fail over between nodes. */
public final class PipeClient {
    private final PromptCalls calls;

    /** The stream or the queue that a pipe reads. One of the names is empty. */
    public record Source(String stream, String queue) {
        public static Source ofStream(String name) {
            return new Source(name, "");
        }

        public static Source ofQueue(String nameOrUrl) {
            return new Source("", PromptCalls.key(nameOrUrl));
        }
    }

    /**
     * What a pipe does.
     *
     * @param queue the target; empty if there is a handler
     * @param filterPolicy a filter policy of SNS for JSON records or messages; empty passes all
     * @param signingSecret the key of a handler's signatures, {@code whsec_} and base64. If it is empty, as in
     *     listings, a new pipe gets a random one, and an update keeps the old one
     * @param link the remote queue that the pipe of a queue pulls from or pushes to, instead of a handler
     */
    public record Definition(
            String name,
            String queue,
            Optional<HttpHandler> handler,
            String filterPolicy,
            String signingSecret,
            Optional<PipeLink> link) {

        public Definition withFilterPolicy(String policy) {
            return new Definition(name, queue, handler, policy, signingSecret, link);
        }

        public Definition withSigningSecret(String secret) {
            return new Definition(name, queue, handler, filterPolicy, secret, link);
        }

        /** Without the secret. */
        @Override
        public String toString() {
            return "Definition[name=%s, queue=%s, handler=%s, filterPolicy=%s, link=%s]"
                    .formatted(name, queue, handler, filterPolicy, link);
        }

        public static Definition toHandler(String name, HttpHandler handler) {
            return new Definition(name, "", Optional.of(handler), "", "", Optional.empty());
        }

        public static Definition linked(String name, PipeLink link) {
            return new Definition(name, "", Optional.empty(), "", "", Optional.of(link));
        }

        public static Definition toQueue(String name, String queue) {
            return new Definition(name, queue, Optional.empty(), "", "", Optional.empty());
        }
    }

    /**
     * A pipe as it is now.
     *
     * @param lastError empty unless its last delivery has failed, or a policy stops it
     * @param creator ARN of the user or role on whose behalf it runs; empty if that is not known
     */
    public record Info(Definition definition, boolean paused, String lastError, String creator) {}

    PipeClient(PromptCalls calls) {
        this.calls = calls;
    }

    /** The pipe of a stream begins at the oldest record. */
    public void create(Source source, Definition pipe) {
        call(
                ConsumerGroupServiceGrpc.getCreatePipeMethod(),
                creation(source, pipe).setRequestId(calls.requestId()).build());
    }

    public void create(Source stream, Definition pipe, StartPosition start) {
        var request =
                creation(stream, pipe).setStartingPosition(start.starting()).setRequestId(calls.requestId());
        call(ConsumerGroupServiceGrpc.getCreatePipeMethod(), request.build());
    }

    /** Throws what {@link #create} would, as far as that does not depend on what exists. */
    public void check(Source source, Definition pipe) {
        CheckDefinitionRequest.Builder request = CheckDefinitionRequest.newBuilder();
        call(
                DefinitionServiceGrpc.getCheckDefinitionMethod(),
                (source.queue().isEmpty() ? request.setPipe(wire(pipe)) : request.setQueuePipe(creation(source, pipe)))
                        .build());
    }

    /** Replaces all settings. They take effect when the running calls have ended; the pipe keeps its progress. */
    public void update(Source source, Definition pipe) {
        var request = UpdatePipeRequest.newBuilder()
                .setStreamName(source.stream())
                .setSourceQueueName(source.queue())
                .setPipe(wire(pipe))
                .setRequestId(calls.requestId());
        call(ConsumerGroupServiceGrpc.getUpdatePipeMethod(), request.build());
    }

    /** Takes effect within about a second. Running calls end normally. */
    public void setPaused(Source source, String name, boolean paused) {
        var request = SetPipePausedRequest.newBuilder()
                .setStreamName(source.stream())
                .setSourceQueueName(source.queue())
                .setPipeName(name)
                .setPaused(paused)
                .setRequestId(calls.requestId());
        call(ConsumerGroupServiceGrpc.getSetPipePausedMethod(), request.build());
    }

    public List<Info> list(Source source) {
        return listed(source, false).stream()
                .map(pipe -> new Info(
                        new Definition(
                                pipe.getPipeName(),
                                pipe.getQueueName(),
                                Optional.of(pipe)
                                        .filter(StreamPipe::hasHandler)
                                        .map(one -> new HttpHandler(one.getHandler())),
                                pipe.getFilterPolicy(),
                                "",
                                Optional.of(pipe.getLink()).filter(any -> pipe.hasLink())),
                        pipe.getPaused(),
                        pipe.getLastError(),
                        pipe.getCreator()))
                .toList();
    }

    /** The key of a handler's signatures, for a library of Standard Webhooks; empty if there is no such handler. */
    public Optional<String> signingSecret(Source source, String name) {
        return listed(source, true).stream()
                .filter(pipe -> pipe.getPipeName().equals(name) && pipe.hasHandler())
                .map(StreamPipe::getSigningSecret)
                .findFirst();
    }

    /** The URLs of a handler with their secrets, which {@link #list} masks. */
    public List<String> urls(Source source, String name) {
        return listed(source, true).stream()
                .filter(pipe -> pipe.getPipeName().equals(name))
                .flatMap(pipe -> pipe.getHandler().getUrlsList().stream())
                .toList();
    }

    public void delete(Source source, String name) {
        var request = DeletePipeRequest.newBuilder()
                .setStreamName(source.stream())
                .setSourceQueueName(source.queue())
                .setPipeName(name)
                .setRequestId(calls.requestId());
        call(ConsumerGroupServiceGrpc.getDeletePipeMethod(), request.build());
    }

    private List<StreamPipe> listed(Source source, boolean withSecrets) {
        var request = ListPipesRequest.newBuilder()
                .setStreamName(source.stream())
                .setSourceQueueName(source.queue())
                .setWithSecrets(withSecrets);
        return calls.await(
                ConsumerGroupServiceGrpc.getListPipesMethod(), request.build(), "", ListPipesResponse::getPipesList);
    }

    private static CreatePipeRequest.Builder creation(Source source, Definition pipe) {
        return CreatePipeRequest.newBuilder()
                .setStreamName(source.stream())
                .setSourceQueueName(source.queue())
                .setPipe(wire(pipe));
    }

    private static StreamPipe wire(Definition pipe) {
        StreamPipe.Builder wire = StreamPipe.newBuilder()
                .setPipeName(pipe.name())
                .setQueueName(PromptCalls.key(pipe.queue()))
                .setFilterPolicy(pipe.filterPolicy())
                .setSigningSecret(pipe.signingSecret());
        pipe.handler().ifPresent(handler -> wire.setHandler(handler.wire()));
        pipe.link().ifPresent(wire::setLink);
        return wire.build();
    }

    private <Q, R> void call(MethodDescriptor<Q, R> method, Q request) {
        var unused = calls.await(method, request, "", Function.identity());
    }
}
