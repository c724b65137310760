package io.sluice.node.edge.stream;

import io.grpc.ServerServiceDefinition;
import io.sluice.api.v1.StreamServiceGrpc;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.edge.resource.ServiceBinder;
import io.sluice.node.edge.resource.ServiceEndpoint;
import io.sluice.node.edge.resource.ServiceParts;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.TabletId;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;

/** The API of streams. */
public final class StreamEndpoint implements ServiceEndpoint {
    private final ServiceParts parts;
    private final StreamLifecycle lifecycle;
    private final StreamDirectory directory;
    private final StreamTags tags;
    private final PutOperations puts;
    private final IteratorOperations iterators;
    private final ReadOperations reads;

    /** Records are read from this node's {@code replicas}, on the threads of {@code readers}. */
    public StreamEndpoint(ServiceParts parts, BiFunction<TabletId, Query, Optional<Reply>> replicas, Executor readers) {
        StreamRouting routing = new StreamRouting(parts);
        this.parts = parts;
        this.lifecycle = new StreamLifecycle(routing, parts.router());
        this.directory = new StreamDirectory(routing);
        this.tags = new StreamTags(routing);
        this.puts = new PutOperations(routing);
        this.iterators = new IteratorOperations(routing, parts.clockMillis());
        this.reads = new ReadOperations(routing, replicas, readers, parts.clockMillis());
    }

    @Override
    public ServerServiceDefinition bindService() {
        ServiceBinder service = parts.binder(StreamServiceGrpc.getServiceDescriptor(), ResourceKind.STREAM);
        service.unary(StreamServiceGrpc.getCreateStreamMethod(), lifecycle::create);
        service.unary(StreamServiceGrpc.getDeleteStreamMethod(), lifecycle::delete);
        service.unary(StreamServiceGrpc.getIncreaseStreamRetentionPeriodMethod(), lifecycle::increaseRetention);
        service.unary(StreamServiceGrpc.getDecreaseStreamRetentionPeriodMethod(), lifecycle::decreaseRetention);
        service.unary(StreamServiceGrpc.getDescribeStreamMethod(), directory::describe);
        service.unary(StreamServiceGrpc.getDescribeStreamSummaryMethod(), directory::summarize);
        service.unary(StreamServiceGrpc.getListStreamsMethod(), directory::list);
        service.unary(StreamServiceGrpc.getListShardsMethod(), directory::listShards);
        service.unary(StreamServiceGrpc.getAddTagsToStreamMethod(), tags::add);
        service.unary(StreamServiceGrpc.getRemoveTagsFromStreamMethod(), tags::remove);
        service.unary(StreamServiceGrpc.getListTagsForStreamMethod(), tags::list);
        service.unary(StreamServiceGrpc.getTagResourceMethod(), tags::addByArn);
        service.unary(StreamServiceGrpc.getUntagResourceMethod(), tags::removeByArn);
        service.unary(StreamServiceGrpc.getListTagsForResourceMethod(), tags::listByArn);
        service.unary(StreamServiceGrpc.getPutRecordMethod(), puts::put);
        service.unary(StreamServiceGrpc.getPutRecordsMethod(), puts::putAll);
        service.unary(StreamServiceGrpc.getGetShardIteratorMethod(), iterators::get);
        service.unary(StreamServiceGrpc.getGetRecordsMethod(), reads::get);
        return service.build();
    }
}
