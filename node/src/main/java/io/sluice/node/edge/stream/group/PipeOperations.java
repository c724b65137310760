package io.sluice.node.edge.stream.group;

import io.sluice.api.v1.CreatePipeRequest;
import io.sluice.api.v1.CreatePipeResponse;
import io.sluice.api.v1.DeletePipeRequest;
import io.sluice.api.v1.DeletePipeResponse;
import io.sluice.api.v1.ListPipesRequest;
import io.sluice.api.v1.ListPipesResponse;
import io.sluice.api.v1.StreamPipe;
import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.ConsumerQuery;
import io.sluice.node.command.ConsumerReply;
import io.sluice.node.edge.access.Action;
import io.sluice.node.edge.call.ApiCall;
import io.sluice.node.edge.call.ApiOperation;
import io.sluice.node.edge.filter.FilterPolicy;
import io.sluice.node.edge.filter.InvalidFilterException;
import io.sluice.node.edge.stream.shard.StreamErrors;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.stream.Pipe;
import java.util.concurrent.CompletableFuture;

/** Creates, lists and deletes pipes. */
record PipeOperations(GroupServices services) {
    private static final int FILTER_BYTES_MAX = 4_096;
    private static final Action READ = Action.of(ResourceKind.STREAM, "GetRecords");

    CompletableFuture<CreatePipeResponse> create(ApiCall call, CreatePipeRequest request) {
        StreamPipe given = request.getPipe();
        String name = GroupServices.checked("pipeName", given.getPipeName());
        checkFilter(given);
        return services.stream(call, request.getStreamName()).thenCompose(stream -> {
            Pipe pipe = new Pipe(
                    stream.id(),
                    call.account(),
                    request.getStreamName(),
                    name,
                    given.getQueueName(),
                    given.getFilterPolicy());
            return services.stream(call.as(READ), request.getStreamName())
                    .thenCompose(allowed -> services.queue(call, given.getQueueName()))
                    .thenCompose(allowed -> services.beginning(call, stream, request.getStartingPosition()))
                    .thenCompose(positions -> services.routing()
                            .change(
                                    call,
                                    stream,
                                    request.getRequestId(),
                                    ApiOperation.CREATE_PIPE,
                                    new ConsumerCommand.CreatePipe(pipe, positions)))
                    .thenApply(done -> CreatePipeResponse.getDefaultInstance());
        });
    }

    CompletableFuture<ListPipesResponse> list(ApiCall call, ListPipesRequest request) {
        return services.stream(call, request.getStreamName())
                .thenCompose(stream -> services.query(
                                call, stream, new ConsumerQuery.ListPipes(), ConsumerReply.Pipes.class)
                        .thenApply(all -> ListPipesResponse.newBuilder()
                                .addAllPipes(all.pipes().stream()
                                        .filter(pipe -> pipe.stream().equals(stream.id()))
                                        .map(PipeOperations::shown)
                                        .toList())
                                .build()));
    }

    CompletableFuture<DeletePipeResponse> delete(ApiCall call, DeletePipeRequest request) {
        String group = Pipe.GROUP_PREFIX + GroupServices.checked("pipeName", request.getPipeName());
        return services.stream(call, request.getStreamName())
                .thenCompose(stream -> services.routing()
                        .change(
                                call,
                                stream,
                                request.getRequestId(),
                                ApiOperation.DELETE_CONSUMER_GROUP,
                                new ConsumerCommand.Delete(stream.id(), group)))
                .thenApply(done -> DeletePipeResponse.getDefaultInstance());
    }

    static void checkFilter(StreamPipe pipe) {
        StreamErrors.require(
                pipe.getFilterPolicyBytes().size() <= FILTER_BYTES_MAX,
                "The filter of a pipe has at most " + FILTER_BYTES_MAX + " bytes.");
        try {
            if (!pipe.getFilterPolicy().isEmpty()) {
                FilterPolicy.parse(pipe.getFilterPolicy());
            }
        } catch (InvalidFilterException invalid) {
            throw StreamErrors.invalid(String.valueOf(invalid.getMessage()));
        }
    }

    private static StreamPipe shown(Pipe pipe) {
        return StreamPipe.newBuilder()
                .setPipeName(pipe.name())
                .setQueueName(pipe.queueName())
                .setFilterPolicy(pipe.filterPolicy())
                .build();
    }
}
