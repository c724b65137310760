package io.sluice.node.edge.stream.shard;

import io.sluice.node.api.access.Policy;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.command.StreamReply;
import io.sluice.node.edge.resource.ResourceAuthorizer;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.RegisteredConsumer;
import io.sluice.node.model.stream.StreamSetting;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the stream or the registered consumer that a call names, and checks access by its policy. */
public record Targets(StreamRouting routing, ResourceAuthorizer authorizer, PipeResources resources) {
    private static final String CONSUMER = "/consumer/";
    private static final Pattern CONSUMER_ARN =
            Pattern.compile("([^/]+/[^/]+)" + CONSUMER + "([\\w.-]{1,128}):\\d{1,15}");

    /** A consumer; the stream itself if that name is empty; or a queue or a channel, by its pipe's group. */
    public record Target(
            LocatedResource stream,
            String consumer,
            String arn,
            long createdMillis,
            String policy,
            SortedMap<String, String> tags) {
        public boolean is(RegisteredConsumer other) {
            return other.name().equals(consumer) && other.createdMillis() == createdMillis;
        }
    }

    public CompletableFuture<Target> byArn(ApiCall call, String arn) {
        for (ResourceKind kind : List.of(ResourceKind.STREAM_QUEUE, ResourceKind.CHANNEL)) {
            if (arn.contains(":" + kind.arnPrefix())) {
                return resources
                        .find(call, resources.name(kind, arn))
                        .thenApply(found -> new Target(
                                new LocatedResource(found.id(), found.pipe().source(), TabletId.CATALOG),
                                found.pipe().group(),
                                arn,
                                found.resource().createdMillis(),
                                found.resource().policy(),
                                found.resource().tags()));
            }
        }
        return arn.contains(CONSUMER) ? consumer(call, arn) : stream(call, "", arn);
    }

    public CompletableFuture<Target> stream(ApiCall call, String name, String arn) {
        return routing.locate(call, routing.name(call, name, arn))
                .thenCompose(stream -> routing.describe(call, stream, false)
                        .thenApply(StreamReply.Described::definition)
                        .thenApply(found -> new Target(
                                stream,
                                "",
                                routing.arn(stream.name()),
                                found.createdMillis(),
                                found.get(StreamSetting.POLICY),
                                found.tags())));
    }

    public CompletableFuture<Target> consumer(ApiCall call, String arn) {
        return find(call, streamOfConsumer(call, arn), parse(arn).group(2), arn);
    }

    public ResourceName streamOfConsumer(ApiCall call, String arn) {
        return routing.name(call, "", parse(arn).group(1));
    }

    private static Matcher parse(String consumerArn) {
        Matcher parts = CONSUMER_ARN.matcher(consumerArn);
        if (!parts.matches()) {
            throw StreamErrors.violation("consumerARN", "be the ARN of a consumer");
        }
        return parts;
    }

    /** By its ARN, by stream and name, or by all three if they agree. */
    public CompletableFuture<Target> consumer(ApiCall call, String arn, String streamArn, String name) {
        if (arn.isEmpty()) {
            StreamErrors.require(
                    !streamArn.isEmpty() && !name.isEmpty(),
                    "Either ConsumerARN or both StreamARN and ConsumerName should be provided.");
            return find(call, routing.name(call, "", streamArn), name, "");
        }
        StreamErrors.require(
                (streamArn.isEmpty() || arn.startsWith(streamArn + CONSUMER))
                        && (name.isEmpty() || arn.contains(CONSUMER + name + ":")),
                "ConsumerARN does not match the provided StreamARN and ConsumerName.");
        return consumer(call, arn);
    }

    public Target of(LocatedResource stream, RegisteredConsumer consumer) {
        return new Target(
                stream,
                consumer.name(),
                routing.arn(stream.name()) + CONSUMER + consumer.name() + ":" + consumer.createdMillis() / 1000,
                consumer.createdMillis(),
                consumer.policy(),
                consumer.tags());
    }

    private CompletableFuture<Target> find(ApiCall call, ResourceName stream, String name, String arn) {
        CompletableFuture<Optional<Target>> lookup = routing.findListed(call, stream)
                .thenCompose(found -> found.isEmpty()
                        ? CompletableFuture.completedFuture(Optional.<Target>empty())
                        : routing.consumers(call, found.get())
                                .thenApply(all -> all.stream()
                                        .map(one -> of(found.get(), one))
                                        .filter(one -> arn.isEmpty() ? one.consumer.equals(name) : one.arn.equals(arn))
                                        .findFirst()));
        String asked = arn.isEmpty() ? routing.arn(stream) + CONSUMER + name + ":*" : arn;
        // A refusal quotes the ARN, and must not tell another account that the consumer exists.
        boolean own = call.account().equals(stream.account());
        return authorizer
                .authorizePart(
                        call,
                        stream.account(),
                        lookup,
                        found -> found.filter(any -> own).map(Target::arn).orElse(asked),
                        found -> found.flatMap(one -> Policy.of(one.policy(), one.tags())))
                .thenApply(found -> found.orElseThrow(() -> StreamErrors.missingConsumer(stream, name)));
    }
}
