package io.sluice.node.edge.topic.settings;

import io.sluice.api.v1.SubscribeRequest;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.resource.Arn;
import io.sluice.node.api.resource.Names;
import io.sluice.node.api.resource.Urls;
import io.sluice.node.api.secret.StoredSecrets;
import io.sluice.node.api.topic.EndpointRules;
import io.sluice.node.api.topic.PhoneNumbers;
import io.sluice.node.api.topic.PlatformArn;
import io.sluice.node.api.topic.SubscriptionSecrets;
import io.sluice.node.api.topic.TopicArns;
import io.sluice.node.api.topic.TopicErrors;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.topic.Subscriber;
import io.sluice.node.model.topic.SubscriptionVersion;
import io.sluice.node.model.topic.WrittenPolicies;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Checks the protocol and endpoint of a new subscription. */
public record SubscriptionEndpoints(TopicArns arns, EndpointRules providers) {
    private static final Pattern PHONE = Pattern.compile("\\+?[0-9]([-/.]?[0-9]){0,14}");

    /** The endpoint without its secrets. */
    public static String shown(Subscriber subscriber) {
        return subscriber.isHttp() ? StoredSecrets.shownUrl(subscriber.endpoint()) : subscriber.endpoint();
    }

    /** The same, with a queue or a stream in the region that it was written with, or else in the caller's. */
    public static String shown(ApiCall call, SubscriptionVersion subscription) {
        String endpoint = shown(subscription.subscriber());
        return Optional.of(subscription.attribute(WrittenPolicies.ENDPOINT_REGION))
                .filter(region -> !region.isEmpty())
                .or(call.caller()::region)
                .filter(region -> hasRegions(call) && !subscription.subscriber().isOutside())
                .map(region -> Arn.REGION.matcher(endpoint).replaceFirst(region))
                .orElse(endpoint);
    }

    /** See {@link WrittenPolicies#ENDPOINT_REGION}. */
    public Optional<String> otherRegion(ApiCall call, String endpoint) {
        return Arn.REGION
                .matcher(endpoint)
                .results()
                .map(MatchResult::group)
                .findFirst()
                .filter(region -> !region.equals(call.caller().region().orElse(arns.region())));
    }

    /** In development mode a topic may feed a queue of any region. */
    private static boolean hasRegions(ApiCall call) {
        return call.caller().identity().trusted() && !call.isGrpc();
    }

    /** The endpoint as it would be stored, unchecked. */
    public String complete(ApiCall call, String protocol, String given) {
        String endpoint = hasRegions(call) && given.startsWith("arn:")
                ? Arn.REGION.matcher(given).replaceFirst(arns.region())
                : given;
        return switch (protocol) {
            case Subscriber.QUEUE -> arns.complete(call, ResourceKind.QUEUE, endpoint);
            case Subscriber.STREAM -> arns.complete(call, ResourceKind.STREAM, endpoint);
            case Subscriber.FIREHOSE -> arns.complete(call, ResourceKind.DELIVERY_STREAM, endpoint);
            default -> endpoint;
        };
    }

    public Subscriber subscriber(ApiCall call, SubscribeRequest request, boolean fifoTopic) {
        String protocol = request.getProtocol();
        Subscriber subscriber = new Subscriber(
                call.account(),
                call.caller().identity().arn(),
                protocol,
                check(call, protocol, complete(call, protocol, request.getEndpoint())),
                SubscriptionSecrets.newSecret());
        TopicErrors.require(
                fifoTopic || !protocol.equals(Subscriber.QUEUE) || !Names.isFifo(subscriber.endpoint()),
                "Invalid parameter: Endpoint Reason: FIFO SQS Queues can not be subscribed to standard SNS topics");
        TopicErrors.require(!fifoTopic || !subscriber.isOutside(), "Invalid protocol type: " + protocol);
        TopicErrors.requireNone(providerProblem(call, subscriber), "Protocol");
        return subscriber;
    }

    /** Email needs no check: without a provider its confirmation fails, and the subscription stays pending. */
    private Optional<String> providerProblem(ApiCall call, Subscriber subscriber) {
        return switch (subscriber.protocol()) {
            case PhoneNumbers.PROTOCOL -> providers.smsProblem();
            case PlatformArn.PROTOCOL ->
                providers.pushProblem(PlatformArn.device(arns, call, subscriber.endpoint(), "Endpoint")
                        .platform());
            default -> Optional.empty();
        };
    }

    private String check(ApiCall call, String protocol, String endpoint) {
        switch (protocol) {
            case Subscriber.QUEUE -> {
                return resource(endpoint, TopicArns::queue, "SQS endpoint ARN");
            }
            case Subscriber.STREAM -> {
                return resource(endpoint, TopicArns::stream, "Kinesis endpoint ARN");
            }
            case Subscriber.FIREHOSE -> {
                return resource(endpoint, TopicArns::deliveryStream, "Firehose endpoint ARN");
            }
            case "http", "https" -> {
                TopicErrors.require(
                        endpoint.startsWith(protocol + "://"), "Endpoint must match the specified protocol");
                if (!providers.mayPost(
                        Urls.parse(endpoint).orElseThrow(() -> TopicErrors.invalid("Unreachable Endpoint")))) {
                    throw new ApiFailure(
                            ErrorShape.ACCESS_DENIED,
                            "Not authorized to subscribe internal endpoints; see topics.allowedNetworks");
                }
            }
            case "email", "email-json" -> TopicErrors.require(MailAddresses.isValid(endpoint), "Email address");
            case PhoneNumbers.PROTOCOL -> {
                if (!PHONE.matcher(endpoint).matches()) {
                    throw new ApiFailure(ErrorShape.INVALID_PARAMETER, "Invalid SMS endpoint: " + endpoint);
                }
            }
            case PlatformArn.PROTOCOL -> {
                try {
                    PlatformArn.device(arns, call, endpoint, "Endpoint");
                } catch (ApiFailure malformed) {
                    throw TopicErrors.invalid("Application endpoint arn invalid:" + endpoint);
                }
            }
            case "lambda" ->
                throw TopicErrors.invalid(
                        "Protocol Reason: Sluice has no lambda; subscribe a queue, and give that a handler with the"
                                + " format lambda-sns");
            default -> throw TopicErrors.invalid("Amazon SNS does not support this protocol string: " + protocol);
        }
        return endpoint;
    }

    private String resource(String arn, Function<String, Optional<ResourceName>> parse, String what) {
        ResourceName name = parse.apply(arn).orElseThrow(() -> TopicErrors.invalid(what));
        TopicErrors.require(arn.equals(arns.of(name)), what + " Reason: the region must be " + arns.region());
        return arn;
    }
}
