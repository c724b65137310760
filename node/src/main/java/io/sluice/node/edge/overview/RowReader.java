package io.sluice.node.edge.overview;

import com.google.common.base.Suppliers;
import io.sluice.api.v1.ResourceLink;
import io.sluice.api.v1.ResourceSummary;
import io.sluice.node.api.access.Policy;
import io.sluice.node.api.message.JsonObjects;
import io.sluice.node.api.resource.Arn;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.topic.TopicArns;
import io.sluice.node.api.topic.TopicAttributes;
import io.sluice.node.command.ConsumerQuery;
import io.sluice.node.command.ConsumerReply;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.command.TopicQuery;
import io.sluice.node.command.TopicReply;
import io.sluice.node.edge.resource.PolicyCache;
import io.sluice.node.edge.stream.group.PipeTargets;
import io.sluice.node.edge.topic.settings.SubscriptionEndpoints;
import io.sluice.node.model.QueueAttribute;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.LeaseState;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.model.stream.PipeTarget;
import io.sluice.node.model.stream.ShardLease;
import io.sluice.node.model.stream.ShardPlacement;
import io.sluice.node.model.topic.DeliveryAttempt;
import io.sluice.node.model.topic.Subscriber;
import io.sluice.node.model.topic.SubscriptionVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Reads the figures of resources for one call. Blocks. */
final class RowReader {
    static final String DEAD_LETTERS = "dead letters";

    private static final int LINKS_MAX = 50;
    private static final int SUBSCRIPTIONS_MAX = 1_000;
    private static final int DETAILS_MAX = 20_000;

    private final Replicas replicas;
    private final String region;
    private final boolean countsRecords;
    private final Supplier<List<Pipe>> pipes;
    private final Supplier<Map<ResourceId, List<Pipe>>> pipesBySource;

    /** Subscriptions and shard leases that may still be read. */
    private int detailsLeft = DETAILS_MAX;

    private boolean incomplete;

    RowReader(Replicas replicas, String region, boolean countsRecords) {
        this.countsRecords = countsRecords;
        this.replicas = replicas;
        this.region = region;
        this.pipes = Suppliers.memoize(
                () -> replicas.read(TabletId.CATALOG, new ConsumerQuery.ListPipes(), ConsumerReply.Pipes.class)
                        .map(ConsumerReply.Pipes::pipes)
                        .orElse(List.of()));
        this.pipesBySource = Suppliers.memoize(() -> pipes.get().stream().collect(Collectors.groupingBy(Pipe::source)));
    }

    boolean isIncomplete() {
        return incomplete || detailsLeft < 0;
    }

    /** Begins to read a resource. The supplier waits for the rest. */
    Supplier<Optional<Row>> ask(LocatedResource resource) {
        ResourceSummary.Builder summary =
                ResourceSummary.newBuilder().setName(resource.name().name()).setArn(Arn.of(region, resource.name()));
        return switch (resource.name().kind()) {
            case QUEUE -> {
                var answer = replicas.ask(
                        resource.tablet(),
                        new QueueQuery.DescribeQueue(resource.id()),
                        QueueReply.QueueDescribed.class);
                yield () -> answer.get().flatMap(found -> queue(resource, found, summary));
            }
            case TOPIC -> {
                var answer = replicas.ask(
                        resource.tablet(), new TopicQuery.Describe(resource.id()), TopicReply.Described.class);
                LongSupplier bytes = replicas.askBytes(List.of(resource.tablet()), resource.id());
                yield () -> answer.get().map(found -> topic(resource, found, summary.setBytes(bytes.getAsLong())));
            }
            default ->
                () -> replicas.read(
                                TabletId.CATALOG,
                                new StreamQuery.Describe(resource.id(), true),
                                StreamReply.Described.class)
                        .map(found -> stream(resource, found, summary));
        };
    }

    private Optional<Row> queue(
            LocatedResource queue, QueueReply.QueueDescribed found, ResourceSummary.Builder summary) {
        summary.setBacklog(found.visible())
                .setInFlight(found.inFlight())
                .setDelayed(found.delayed())
                .setWithheld(found.withheld())
                .setBytes(found.size().bytes())
                .setMessagesWithoutSize(found.size().withoutSize())
                .setMaximumBytes(found.size().limits().bytes())
                .setMaximumMessages(found.size().limits().messages())
                .setFull(found.size().isFull());
        if (found.oldestMillis() > 0) {
            summary.setAgeMillis(Math.max(0, replicas.logMillis(queue.tablet()) - found.oldestMillis()));
        }
        Optional.ofNullable(found.attributes().get(QueueAttribute.REDRIVE_POLICY.awsName()))
                .flatMap(policy -> Arn.parse(JsonObjects.parseValue(policy)
                        .path("deadLetterTargetArn")
                        .asText()))
                .ifPresent(target -> link(summary, toQueue(DEAD_LETTERS, target.resource())));
        addPipes(queue, summary);
        String policy = PolicyCache.QUEUES.text().apply(found);
        Optional<Map<String, String>> tags = readsTags(policy)
                ? replicas.read(queue.tablet(), new QueueQuery.ListTags(queue.id()), Reply.Tags.class)
                        .map(Reply.Tags::tags)
                : Optional.of(Map.of());
        return tags.map(known -> new Row(queue, policy, known, summary.build()));
    }

    private static Row row(
            LocatedResource resource, String policy, Map<String, String> tags, ResourceSummary.Builder summary) {
        return new Row(resource, policy, readsTags(policy) ? tags : Map.of(), summary.build());
    }

    private static boolean readsTags(String policy) {
        return Policy.of(policy, Map.of()).filter(Policy::readsTags).isPresent();
    }

    private Row topic(LocatedResource topic, TopicReply.Described found, ResourceSummary.Builder summary) {
        summary.setBacklog(found.undelivered()).setSubscriptions(found.subscriptions() + found.unconfirmed());
        if (summary.getSubscriptions() > 0 && detailsLeft >= 0) {
            replicas.read(
                            topic.tablet(),
                            new TopicQuery.ListSubscriptions(topic.id(), 0, SUBSCRIPTIONS_MAX),
                            TopicReply.Subscriptions.class)
                    .ifPresent(page -> {
                        detailsLeft -= page.subscriptions().size();
                        incomplete |= page.more();
                        page.subscriptions().forEach(one -> addSubscription(topic, one, summary));
                    });
        }
        return row(topic, found.settings().attribute(TopicAttributes.POLICY), found.tags(), summary);
    }

    private void addSubscription(
            LocatedResource topic, SubscriptionVersion subscription, ResourceSummary.Builder summary) {
        Subscriber subscriber = subscription.subscriber();
        Optional<ResourceName> target = TopicArns.subscribed(subscriber.endpoint())
                .filter(name -> name.account().equals(topic.name().account()));
        Optional<TopicReply.SubscriptionStatus> status = replicas.read(
                topic.tablet(),
                new TopicQuery.GetSubscription(topic.id(), subscription.id()),
                TopicReply.SubscriptionStatus.class);
        boolean failing = target.filter(name -> replicas.locate(name).isEmpty()).isPresent()
                || status.stream()
                        .flatMap(found -> found.lastAttempt().stream())
                        .anyMatch(attempt ->
                                !attempt.outcome().isSuccess() && (subscriber.isOutside() || isRecent(attempt, topic)));
        summary.setBacklog(summary.getBacklog()
                        + status.map(TopicReply.SubscriptionStatus::waiting).orElse(0))
                .setFailingSubscriptions(summary.getFailingSubscriptions() + (failing ? 1 : 0));
        link(
                summary,
                ResourceLink.newBuilder()
                        .setType("subscription")
                        .setFailing(failing)
                        .setKind(target.filter(name -> name.kind() != ResourceKind.DELIVERY_STREAM)
                                .map(name -> name.kind() == ResourceKind.QUEUE ? "queue" : "stream")
                                .orElse(subscriber.protocol()))
                        .setName(target.map(ResourceName::name).orElse(SubscriptionEndpoints.shown(subscriber))));
        TopicArns.deadLetterQueue(subscription)
                .filter(queue -> queue.account().equals(topic.name().account()))
                .ifPresent(queue -> link(summary, toQueue(DEAD_LETTERS, queue.name())));
    }

    /** Deliveries to queues and streams record only their failures, so no success would replace an old one. */
    private boolean isRecent(DeliveryAttempt attempt, LocatedResource topic) {
        return replicas.logMillis(topic.tablet()) - attempt.millis() < TimeUnit.HOURS.toMillis(1);
    }

    private Row stream(LocatedResource stream, StreamReply.Described found, ResourceSummary.Builder summary) {
        summary.setShards((int) found.shards().stream()
                .filter(shard -> shard.isOpenIn(found.definition().revision().layout()))
                .count());
        summary.setBytes(replicas.askBytes(found.definition().revision().tablets(), stream.id())
                .getAsLong());
        if (countsRecords) {
            summary.setRecords(found.shards().stream()
                    .flatMap(shard -> replicas
                            .read(
                                    shard.tablet(),
                                    new StreamQuery.Lag(stream.id(), shard.index(), 0),
                                    StreamReply.Lag.class)
                            .stream())
                    .mapToLong(StreamReply.Lag::records)
                    .sum());
        }
        addPipes(stream, summary);
        Map<Integer, TabletId> tablets =
                found.shards().stream().collect(Collectors.toMap(ShardPlacement::index, ShardPlacement::tablet));
        for (String group : replicas.read(
                        TabletId.CATALOG, new ConsumerQuery.ListGroups(stream.id()), ConsumerReply.Groups.class)
                .map(ConsumerReply.Groups::names)
                .orElse(List.of())) {
            List<StreamReply.Lag> lags = detailsLeft < 0 ? List.of() : lags(stream.id(), group, tablets);
            long ageMillis =
                    lags.stream().mapToLong(StreamReply.Lag::ageMillis).max().orElse(0);
            if (ageMillis >= summary.getAgeMillis()) {
                summary.setSlowestGroup(group)
                        .setAgeMillis(ageMillis)
                        .setBacklog(lags.stream()
                                .mapToLong(StreamReply.Lag::records)
                                .sum());
            }
        }
        return row(
                stream,
                PolicyCache.STREAMS.text().apply(found),
                found.definition().tags(),
                summary);
    }

    private List<StreamReply.Lag> lags(ResourceId stream, String group, Map<Integer, TabletId> tablets) {
        List<StreamReply.Lag> lags = new ArrayList<>();
        for (ShardLease lease : replicas.read(
                        TabletId.CATALOG, new ConsumerQuery.Describe(stream, group), ConsumerReply.Described.class)
                .map(ConsumerReply.Described::leases)
                .orElse(List.of())) {
            detailsLeft--;
            TabletId tablet = tablets.get(lease.shard());
            if (tablet != null && lease.state() != LeaseState.DONE) {
                replicas.read(tablet, new StreamQuery.Lag(stream, lease.shard(), lease.next()), StreamReply.Lag.class)
                        .ifPresent(lags::add);
            }
        }
        return lags;
    }

    private void addPipes(LocatedResource source, ResourceSummary.Builder summary) {
        pipesBySource.get().getOrDefault(source.id(), List.of()).forEach(pipe -> {
            if (isFailing(pipe)) {
                summary.setFailingPipe(pipe.name()).setPipeError(pipe.lastError());
            }
            link(
                    summary,
                    PipeTargets.inOverview(pipe)
                            .setType(Row.PIPE_LINK)
                            .setFailing(!pipe.lastError().isEmpty()));
            if (pipe.target() instanceof PipeTarget.Handler handler
                    && !handler.settings().deadLetterQueue().isEmpty()) {
                link(summary, toQueue(DEAD_LETTERS, handler.settings().deadLetterQueue()));
            }
        });
    }

    /** Their streams are hidden, so no other row would show them. */
    List<Row> failingDirectPuts(String account) {
        return pipes.get().stream()
                .filter(pipe -> pipe.account().equals(account) && pipe.ownsSource() && isFailing(pipe))
                .map(pipe -> {
                    ResourceName name = pipe.ownerName().orElseThrow();
                    return new Row(
                            new LocatedResource(name, pipe.source(), TabletId.CATALOG),
                            "",
                            Map.of(),
                            ResourceSummary.newBuilder()
                                    .setName(name.name())
                                    .setArn(Arn.of(region, name))
                                    .setFailingPipe(pipe.name())
                                    .setPipeError(pipe.lastError())
                                    .build());
                })
                .toList();
    }

    /** Whoever has paused a pipe knows why. */
    private static boolean isFailing(Pipe pipe) {
        return !pipe.lastError().isEmpty() && (!pipe.paused() || pipe.isHalted());
    }

    private static ResourceLink.Builder toQueue(String type, String name) {
        return ResourceLink.newBuilder().setType(type).setKind("queue").setName(name);
    }

    private static void link(ResourceSummary.Builder summary, ResourceLink.Builder link) {
        if (summary.getLinksCount() < LINKS_MAX && !summary.getLinksList().contains(link.build())) {
            summary.addLinks(link);
        }
    }
}
