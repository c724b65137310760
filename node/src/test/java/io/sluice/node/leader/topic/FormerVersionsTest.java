package io.sluice.node.leader.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.command.TopicQuery;
import io.sluice.node.command.TopicReply;
import io.sluice.node.leader.OneTablet;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.JournalBatch;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.topic.Publication;
import io.sluice.node.model.topic.Subscriber;
import io.sluice.node.model.topic.SubscriptionVersion;
import io.sluice.node.model.topic.TopicSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each message gets the versions that were current at its publish, wherever the position moves. */
final class FormerVersionsTest {

    private static final ResourceId TOPIC = new ResourceId(1);
    private static final String MARK = "Mark";
    private static final int SUBSCRIPTIONS = 4;

    private final OneTablet tablet = new OneTablet();
    private final FormerVersions former = new FormerVersions(this::read, TOPIC);
    /** Each version has a mark of its own. These are the marks of the current ones, by subscription. */
    private final Map<Long, String> marks = new TreeMap<>();

    private final List<List<String>> marksByMessage = new ArrayList<>();
    private Fanout current = new Versions(List.of());
    private int changes;
    private long rowsRead;

    @BeforeEach
    void subscribe() {
        tablet.apply(new TopicCommand.Create(TOPIC, new TopicSettings("a", "t", new TreeMap<>()), new TreeMap<>()));
        for (int queue = 0; queue < SUBSCRIPTIONS; queue++) {
            Subscriber subscriber = new Subscriber("a", "", Subscriber.QUEUE, "q" + queue, "");
            tablet.apply(new TopicCommand.Subscribe(TOPIC, subscriber, new TreeMap<>()));
        }
        LongStream.rangeClosed(1, SUBSCRIPTIONS).forEach(this::change);
    }

    @Test
    void moreVersionsThanAreRememberedAreReadInPasses() {
        int messages = FormerVersions.AHEAD_MAX + 200;
        for (int message = 0; message < messages; message++) {
            publish();
            change(2);
        }
        change(1); // its row comes last, and applies to the first message
        readCurrent();

        for (int number = 1; number <= messages; number++) {
            check(number);
        }

        assertThat(rowsRead).isBetween(2L * messages + 100, 3L * messages);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void changesAndJumpsLoseNoVersionAndDoubleNone(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        publish();
        readCurrent();
        int covered = 1;
        for (int step = 0; step < 1_000; step++) {
            switch (random.nextInt(6)) {
                case 0 -> publish();
                case 1, 2 -> change(1 + random.nextInt(1 + random.nextInt(SUBSCRIPTIONS)));
                case 3 -> {
                    readCurrent();
                    covered = marksByMessage.size();
                }
                default -> check(random.nextBoolean() ? covered : 1 + random.nextInt(covered));
            }
        }
    }

    private void check(int number) {
        for (int pages = 0; !former.find(number); pages++) {
            assertThat(pages).isLessThan(10);
        }
        List<SubscriptionVersion> versions = former.addTo(current, number).routes().stream()
                .map(Fanout.Route::subscription)
                .toList();

        assertThat(versions).hasSizeLessThanOrEqualTo(2 * SUBSCRIPTIONS);
        assertThat(versions.stream().filter(one -> one.appliesTo(number)).map(one -> one.attribute(MARK)))
                .containsExactlyInAnyOrderElementsOf(marksByMessage.get(number - 1));
    }

    private void readCurrent() {
        var routes = (TopicReply.Routes) tablet.ask(new TopicQuery.Routes(TOPIC));
        current = new Versions(routes.subscriptions());
        former.revised();
    }

    private void change(long subscription) {
        String mark = "v" + ++changes;
        marks.put(subscription, mark);
        tablet.apply(new TopicCommand.ConfigureSubscription(TOPIC, subscription, MARK, mark));
    }

    private void publish() {
        marksByMessage.add(List.copyOf(marks.values()));
        tablet.apply(new TopicCommand.Publish(TOPIC, List.of(new Publication(Bytes.EMPTY, 0, "", "", false))));
    }

    private Reply read(Query query) {
        TopicReply.Subscriptions page = (TopicReply.Subscriptions) tablet.ask(query);
        rowsRead += page.subscriptions().size();
        return page;
    }

    private record Versions(List<SubscriptionVersion> versions) implements Fanout {
        @Override
        public List<Route> routes() {
            return versions.stream()
                    .map(version -> new Route(0, version, Optional.empty(), Optional.empty(), Bytes.EMPTY, false))
                    .toList();
        }

        @Override
        public Fanout with(Predicate<SubscriptionVersion> kept, List<SubscriptionVersion> added) {
            return new Versions(Stream.concat(versions.stream().filter(kept), added.stream())
                    .toList());
        }

        @Override
        public Message open(JournalBatch message, boolean replayed) {
            throw new UnsupportedOperationException();
        }

        @Override
        public String account() {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean isFifo() {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean signs(Route route) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletableFuture<Boolean> isAllowed(Route route, ResourceName resource, CatalogReply.Placed placed) {
            throw new UnsupportedOperationException();
        }
    }
}
