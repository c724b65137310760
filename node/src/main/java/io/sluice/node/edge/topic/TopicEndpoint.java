package io.sluice.node.edge.topic;

import io.grpc.ServerServiceDefinition;
import io.sluice.api.v1.TopicServiceGrpc;
import io.sluice.node.api.secret.SecretSeal;
import io.sluice.node.api.topic.EndpointRules;
import io.sluice.node.api.topic.PlatformCredentials;
import io.sluice.node.api.topic.Publications;
import io.sluice.node.edge.resource.ServiceBinder;
import io.sluice.node.edge.resource.ServiceEndpoint;
import io.sluice.node.edge.resource.ServiceParts;
import io.sluice.node.edge.topic.settings.SubscriptionEndpoints;
import io.sluice.node.edge.topic.settings.TopicRouting;
import io.sluice.node.model.ResourceKind;

/** The API of topics. */
public final class TopicEndpoint implements ServiceEndpoint {
    private final ServiceParts parts;
    private final TopicRouting routing;
    private final EndpointRules endpoints;
    private final SecretSeal seal;
    private final boolean showAddedAttributes;

    public TopicEndpoint(ServiceParts parts, EndpointRules endpoints, SecretSeal seal, boolean showAddedAttributes) {
        this.parts = parts;
        this.endpoints = endpoints;
        this.seal = seal;
        this.showAddedAttributes = showAddedAttributes;
        this.routing = new TopicRouting(parts);
    }

    @Override
    public ServerServiceDefinition bindService() {
        ServiceBinder service = parts.binder(TopicServiceGrpc.getServiceDescriptor(), ResourceKind.TOPIC);
        DirectMessages direct = new DirectMessages(routing, endpoints, parts.cipher());
        TopicOperations topics = new TopicOperations(routing);
        SubscriptionOperations subscriptions = new SubscriptionOperations(
                routing,
                new SubscriptionEndpoints(routing.arns(), endpoints),
                seal,
                parts.clockMillis(),
                showAddedAttributes);
        SubscriptionListings listings = new SubscriptionListings(routing, seal);
        PublishOperations publishing = new PublishOperations(routing, direct, new Publications(parts.cipher()));
        TopicPolicyOperations policies = new TopicPolicyOperations(routing);
        AttemptOperations deliveries = new AttemptOperations(routing, parts.cipher());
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
        service.unary(TopicServiceGrpc.getConfirmSubscriptionMethod(), subscriptions::confirm);
        service.unary(TopicServiceGrpc.getAddPermissionMethod(), policies::add);
        service.unary(TopicServiceGrpc.getRemovePermissionMethod(), policies::remove);
        service.unary(TopicServiceGrpc.getPutDataProtectionPolicyMethod(), policies::putDataProtection);
        service.unary(TopicServiceGrpc.getGetDataProtectionPolicyMethod(), policies::getDataProtection);
        service.unary(TopicServiceGrpc.getListDeliveryAttemptsMethod(), deliveries::attempts);
        service.unary(TopicServiceGrpc.getRedeliverMethod(), deliveries::redeliver);
        service.unary(TopicServiceGrpc.getTestFilterPolicyMethod(), deliveries::testFilter);
        bindMobile(service, direct);
        return service.build();
    }

    private void bindMobile(ServiceBinder service, DirectMessages direct) {
        ApplicationOperations applications =
                new ApplicationOperations(routing, new PlatformCredentials(seal), endpoints);
        DeviceOperations devices = new DeviceOperations(routing);
        SmsOperations sms = new SmsOperations(routing, direct, endpoints.smsSender());
        service.unary(TopicServiceGrpc.getCreatePlatformApplicationMethod(), applications::create);
        service.unary(TopicServiceGrpc.getDeletePlatformApplicationMethod(), applications::delete);
        service.unary(TopicServiceGrpc.getListPlatformApplicationsMethod(), applications::list);
        service.unary(TopicServiceGrpc.getGetPlatformApplicationAttributesMethod(), applications::get);
        service.unary(TopicServiceGrpc.getSetPlatformApplicationAttributesMethod(), applications::set);
        service.unary(TopicServiceGrpc.getCreatePlatformEndpointMethod(), devices::create);
        service.unary(TopicServiceGrpc.getDeleteEndpointMethod(), devices::delete);
        service.unary(TopicServiceGrpc.getGetEndpointAttributesMethod(), devices::get);
        service.unary(TopicServiceGrpc.getSetEndpointAttributesMethod(), devices::set);
        service.unary(TopicServiceGrpc.getListEndpointsByPlatformApplicationMethod(), devices::list);
        service.unary(TopicServiceGrpc.getCheckIfPhoneNumberIsOptedOutMethod(), sms::isOptedOut);
        service.unary(TopicServiceGrpc.getListPhoneNumbersOptedOutMethod(), sms::listOptedOut);
        service.unary(TopicServiceGrpc.getOptInPhoneNumberMethod(), sms::optIn);
        service.unary(TopicServiceGrpc.getGetSMSAttributesMethod(), sms::get);
        service.unary(TopicServiceGrpc.getSetSMSAttributesMethod(), sms::set);
        service.unary(TopicServiceGrpc.getCreateSMSSandboxPhoneNumberMethod(), sms::addNumber);
        service.unary(TopicServiceGrpc.getDeleteSMSSandboxPhoneNumberMethod(), sms::deleteNumber);
        service.unary(TopicServiceGrpc.getVerifySMSSandboxPhoneNumberMethod(), sms::verifyNumber);
        service.unary(TopicServiceGrpc.getGetSMSSandboxAccountStatusMethod(), sms::sandboxStatus);
        service.unary(TopicServiceGrpc.getListSMSSandboxPhoneNumbersMethod(), sms::listNumbers);
        service.unary(TopicServiceGrpc.getListOriginationNumbersMethod(), sms::listSenders);
    }
}
