package io.sluice.node.edge.overview;

import io.sluice.api.v1.ResourceSummary;
import io.sluice.node.api.access.Action;
import io.sluice.node.api.access.Caller;
import io.sluice.node.api.access.Policy;
import io.sluice.node.api.access.RequestContext;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.edge.call.Access;
import io.sluice.node.model.ResourceKind;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A resource with all its figures, before it is known who asks.
 *
 * @param tags empty unless the policy reads them
 */
record Row(LocatedResource resource, String policy, Map<String, String> tags, ResourceSummary summary) {
    static final String PIPE_LINK = "pipe";

    /** Has only what the caller could also learn through the operations named here. */
    Optional<Row> seenBy(Caller caller, Instant now) {
        if (caller.identity().trusted()) {
            return Optional.of(this);
        }
        ResourceKind kind = resource.name().kind();
        Optional<Policy> parsed = Policy.of(policy, tags);
        Predicate<String> may = operation -> Access.ofResource(
                        new RequestContext(caller, Action.of(kind, operation), summary.getArn(), caller.account(), now),
                        parsed)
                .match(allowed -> true, denied -> false);
        List<String> toSee = switch (kind) {
            case QUEUE -> List.of("ListQueues", "GetQueueAttributes");
            case TOPIC -> List.of("ListTopics", "GetTopicAttributes");
            case DELIVERY_STREAM -> List.of("ListDeliveryStreams", "DescribeDeliveryStream");
            default -> List.of("ListStreams", "DescribeStreamSummary");
        };
        ResourceSummary.Builder shown = summary.toBuilder();
        if (kind == ResourceKind.TOPIC
                && !Stream.of("ListSubscriptionsByTopic", "GetSubscriptionAttributes")
                        .allMatch(may)) {
            shown.clearLinks().clearFailingSubscriptions();
        }
        if (kind == ResourceKind.QUEUE && !may.test("ListPipes")) {
            shown.clearFailingPipe()
                    .clearPipeError()
                    .clearLinks()
                    .addAllLinks(summary.getLinksList().stream()
                            .filter(link -> !link.getType().equals(PIPE_LINK))
                            .toList());
        }
        if (kind == ResourceKind.STREAM
                && !Stream.of("ListPipes", "ListConsumerGroups", "DescribeConsumerGroup")
                        .allMatch(may)) {
            shown.clearLinks()
                    .clearBacklog()
                    .clearAgeMillis()
                    .clearSlowestGroup()
                    .clearFailingPipe()
                    .clearPipeError();
        }
        return toSee.stream().allMatch(may)
                ? Optional.of(new Row(resource, policy, tags, shown.build()))
                : Optional.empty();
    }
}
