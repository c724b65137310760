package io.sluice.node.leader.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.command.TopicQuery;
import io.sluice.node.command.TopicReply;
import io.sluice.node.leader.OneTablet;
import io.sluice.node.model.Format;
import io.sluice.node.model.Limits;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.topic.Subscriber;
import io.sluice.node.model.topic.TopicSettings;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The end of an expired queue's subscriptions, with the real rules of a catalog and two data tablets. */
final class ExpiredSubscriptionsTest implements Router {
    private static final NodeId NODE = new NodeId("n1");
    private static final ResourceName POD = new ResourceName(ResourceKind.QUEUE, "111111111111", "pod");
    private static final List<TabletId> DATA = List.of(new TabletId(1), new TabletId(2));
    /** A description of the cluster, a search, a hold and an end for each tablet, and the end of the expiry. */
    private static final int CALLS = 8;

    private final List<OneTablet> tablets = List.of(new OneTablet(), new OneTablet(), new OneTablet());
    private final OneTablet catalog = tablets.getFirst();
    private List<TabletId> down = List.of();
    private IntConsumer afterCall = _ -> {};
    private int calls;

    /** Each tablet has a topic of another account, to which the queue and a neighbour are subscribed. */
    @BeforeEach
    void expireASubscribedQueue() {
        catalog.apply(new CatalogCommand.Form("cluster", "secret", List.of(NODE), DATA.size()));
        for (TabletId tablet : DATA) {
            catalog.apply(new CatalogCommand.ConfirmReplica(tablet, NODE));
            tablet(tablet)
                    .apply(new TopicCommand.Create(
                            topic(tablet), new TopicSettings("0", "t", new TreeMap<>()), new TreeMap<>()));
            subscribe(tablet, "neighbour");
            subscribe(tablet, POD.name());
        }
        ResourceId queue = ((CatalogReply.Placed) create()).resource();
        catalog.apply(new TabletCommand.Accept(DATA.getFirst(), 1, List.of(new OutboxMessage.Expired(queue))));
    }

    static IntStream calls() {
        return IntStream.rangeClosed(1, CALLS);
    }

    @ParameterizedTest
    @MethodSource("calls")
    void theNextLeaderGoesOnAfterAnyCall(int last) {
        afterCall = call -> {
            if (call >= last) {
                throw new IllegalStateException("the leader has died");
            }
        };
        var unused = catchThrowable(() -> new ExpiredSubscriptions(catalog, this).round());
        assertThat(calls).isGreaterThanOrEqualTo(last);

        afterCall = _ -> {};
        new ExpiredSubscriptions(catalog, this).round();

        assertThat(DATA).map(this::subscribed).containsOnly(List.of("neighbour"));
        assertThat(create()).isInstanceOf(CatalogReply.Placed.class);
    }

    /** It tries after each call. The first hold runs out if that is before the first subscription is ended. */
    @ParameterizedTest
    @MethodSource("calls")
    void aConsumerThatStartsAgainKeepsItsSubscriptions(int moment) {
        AtomicBoolean started = new AtomicBoolean();
        afterCall = call -> {
            if (call == moment && call <= 2) {
                catalog.pass(Limits.EXPIRED_NAME_HELD_MILLIS);
            }
            if (call >= moment && !started.get() && create() instanceof CatalogReply.Placed) {
                started.set(true);
                DATA.forEach(tablet -> subscribe(tablet, POD.name()));
            }
        };

        new ExpiredSubscriptions(catalog, this).round();

        assertThat(started).isTrue();
        assertThat(DATA).map(this::subscribed).containsOnly(List.of("neighbour", "pod"));
    }

    @Test
    void aTabletThatIsDownHoldsUpNoOther() {
        down = List.of(DATA.getFirst());
        ExpiredSubscriptions duty = new ExpiredSubscriptions(catalog, this);

        duty.round();
        assertThat(DATA).map(this::subscribed).containsExactly(List.of("neighbour", "pod"), List.of("neighbour"));

        down = List.of();
        IntStream.range(0, 10).forEach(_ -> duty.round());
        assertThat(DATA).map(this::subscribed).containsOnly(List.of("neighbour"));
    }

    @Test
    void theSearchGoesOnBeyondAPage() {
        TabletId first = DATA.getFirst();
        IntStream.range(0, 2_500).forEach(number -> subscribe(first, "before-" + number));

        new ExpiredSubscriptions(catalog, this).round();

        assertThat(subscribed(first)).hasSize(2_501).doesNotContain("pod");
    }

    private Reply create() {
        return catalog.apply(new CatalogCommand.Reserve(POD));
    }

    private void subscribe(TabletId tablet, String queue) {
        String arn = "arn:aws:sqs:us-east-1:" + POD.account() + ":" + queue;
        tablet(tablet)
                .apply(new TopicCommand.Subscribe(
                        topic(tablet), new Subscriber(POD.account(), "", Subscriber.QUEUE, arn, ""), new TreeMap<>()));
    }

    private List<String> subscribed(TabletId tablet) {
        var routes = (TopicReply.Routes) tablet(tablet).ask(new TopicQuery.Routes(topic(tablet)));
        return routes.subscriptions().stream()
                .map(one -> one.subscriber().endpoint().replaceAll(".*:", ""))
                .toList();
    }

    private static ResourceId topic(TabletId tablet) {
        return new ResourceId(100L + tablet.value());
    }

    private OneTablet tablet(TabletId id) {
        return tablets.get(id.value());
    }

    private CompletableFuture<Reply> answer(Reply reply) {
        afterCall.accept(++calls);
        return CompletableFuture.completedFuture(reply);
    }

    @Override
    public CompletableFuture<Reply> execute(
            TabletId tablet, RequestId requestId, Command command, long deadlineNanos, OptionalLong waitMillis) {
        return answer(tablet(tablet).apply(command));
    }

    @Override
    public CompletableFuture<Reply> query(TabletId tablet, Query query, long deadlineNanos) {
        return answer(tablet(tablet).ask(query));
    }

    @Override
    public List<TabletId> unavailable() {
        return down;
    }

    @Override
    public Optional<CatalogReply.Placed> known(ResourceName name) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Reply> locate(ResourceName name, long deadlineNanos) {
        throw new UnsupportedOperationException();
    }

    @Override
    public TabletId decoyTablet(ResourceName name) {
        throw new UnsupportedOperationException();
    }

    @Override
    public int format(TabletId tablet) {
        return Format.NEWEST;
    }

    @Override
    public Optional<NodeId> leaderOf(TabletId tablet) {
        return Optional.of(NODE);
    }
}
