package io.sluice.node.edge.topic;

import io.grpc.ServerServiceDefinition;
import io.sluice.api.v1.TopicServiceGrpc;
import io.sluice.node.edge.resource.ServiceBinder;
import io.sluice.node.edge.resource.ServiceEndpoint;
import io.sluice.node.edge.resource.ServiceParts;
import io.sluice.node.model.ResourceKind;

/** The API of topics. */
public final class TopicEndpoint implements ServiceEndpoint {
    private final ServiceParts parts;
    private final TopicOperations topics;
    private final SubscriptionOperations subscriptions;
    private final SubscriptionListings listings;
    private final PublishOperations publishing;

    public TopicEndpoint(ServiceParts parts) {
        TopicRouting routing = new TopicRouting(parts);
        this.parts = parts;
        this.topics = new TopicOperations(routing);
        this.subscriptions = new SubscriptionOperations(routing);
        this.listings = new SubscriptionListings(routing);
        this.publishing = new PublishOperations(routing);
    }

    @Override
    public ServerServiceDefinition bindService() {
        ServiceBinder service = parts.binder(TopicServiceGrpc.getServiceDescriptor(), ResourceKind.TOPIC);
        service.unary(TopicServiceGrpc.getCreateTopicMethod(), topics::create);
        service.unary(TopicServiceGrpc.getDeleteTopicMethod(), topics::delete);
        service.unary(TopicServiceGrpc.getListTopicsMethod(), topics::list);
        service.unary(TopicServiceGrpc.getGetTopicAttributesMethod(), topics::get);
        service.unary(TopicServiceGrpc.getSetTopicAttributesMethod(), topics::set);
        service.unary(TopicServiceGrpc.getTagResourceMethod(), topics::tag);
        service.unary(TopicServiceGrpc.getUntagResourceMethod(), topics::untag);
        service.unary(TopicServiceGrpc.getListTagsForResourceMethod(), topics::tags);
        service.unary(TopicServiceGrpc.getSubscribeMethod(), subscriptions::subscribe);
        service.unary(TopicServiceGrpc.getUnsubscribeMethod(), subscriptions::unsubscribe);
        service.unary(TopicServiceGrpc.getGetSubscriptionAttributesMethod(), subscriptions::get);
        service.unary(TopicServiceGrpc.getSetSubscriptionAttributesMethod(), subscriptions::set);
        service.unary(TopicServiceGrpc.getListSubscriptionsMethod(), listings::all);
        service.unary(TopicServiceGrpc.getListSubscriptionsByTopicMethod(), listings::byTopic);
        service.unary(TopicServiceGrpc.getPublishMethod(), publishing::publish);
        service.unary(TopicServiceGrpc.getPublishBatchMethod(), publishing::publishBatch);
        return service.build();
    }
}
