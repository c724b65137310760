package io.sluice.node.machine.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.command.Command;
import io.sluice.node.command.Entry;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.command.TopicQuery;
import io.sluice.node.command.TopicReply;
import io.sluice.node.fixture.MemoryStore;
import io.sluice.node.machine.Machine;
import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.Format;
import io.sluice.node.model.JournalBatch;
import io.sluice.node.model.Limits;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.topic.Publication;
import io.sluice.node.model.topic.Subscriber;
import io.sluice.node.model.topic.TopicSettings;
import io.sluice.node.state.Keys;
import io.sluice.node.state.journal.JournalRow;
import io.sluice.node.state.journal.JournalTables;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The limits of a topic, at each and one beyond. */
final class TopicLimitsTest {
    private static final ResourceId TOPIC = new ResourceId(1);

    private final MemoryStore store = new MemoryStore();
    private final Machine machine = Machines.create();
    private long index;

    @BeforeEach
    void create() {
        store.read(view -> {
            machine.open(view);
            return true;
        });
        apply(new TopicCommand.Create(TOPIC, new TopicSettings("0", "t", new TreeMap<>()), new TreeMap<>()));
    }

    @Test
    void subscriptionsAndFiltersAreCounted() {
        for (int i = 0; i < Limits.SUBSCRIPTIONS_MAX; i++) {
            assertThat(subscribe("q" + i, i < Limits.FILTER_POLICIES_MAX ? "filter" : ""))
                    .isInstanceOf(TopicReply.Subscribed.class);
        }
        Command addFilter =
                new TopicCommand.ConfigureSubscription(TOPIC, Limits.SUBSCRIPTIONS_MAX, "FilterPolicy", "filter");
        assertThat(subscribe("more", "")).isEqualTo(new Reply.Rejected(RejectionCode.TOO_MANY_SUBSCRIPTIONS));
        assertThat(apply(addFilter)).isEqualTo(new Reply.Rejected(RejectionCode.TOO_MANY_FILTERS));

        apply(new TopicCommand.Unsubscribe(TOPIC, 1));

        assertThat(apply(addFilter)).isEqualTo(Reply.Done.DONE);
        assertThat(subscribe("more", "filter")).isEqualTo(new Reply.Rejected(RejectionCode.TOO_MANY_FILTERS));
        assertThat(subscribe("more", "")).isInstanceOf(TopicReply.Subscribed.class);
    }

    @Test
    void publishersAreThrottledUntilTheBacklogShrinks() {
        subscribe("q", "");
        JournalRow nearlyFull = new JournalRow(1, 1, Limits.TOPIC_BACKLOG_BYTES_MAX - 1, Long.MAX_VALUE);
        store.write(tx -> {
            tx.put(JournalTables.JOURNALS, new Keys.InResource(TOPIC, 0), nearlyFull);
            return true;
        });

        assertThat(publish(1)).isEqualTo(new TopicReply.Published(List.of(1L)));
        assertThat(publish(1)).isEqualTo(new Reply.Rejected(RejectionCode.BACKLOG_FULL));
        apply(new TopicCommand.Advance(TOPIC, 2));
        assertThat(publish(1)).isEqualTo(new TopicReply.Published(List.of(2L)));
    }

    @Test
    void anEventOfABucketPassesTheLimitOfTheBacklog() {
        subscribe("q", "");
        JournalRow full = new JournalRow(1, 1, Limits.TOPIC_BACKLOG_BYTES_MAX, Long.MAX_VALUE);
        store.write(tx -> {
            tx.put(JournalTables.JOURNALS, new Keys.InResource(TOPIC, 0), full);
            return true;
        });
        Command event = new TopicCommand.Publish(TOPIC, List.of(new Publication(Bytes.EMPTY, 1, "", "", false)), true);

        assertThat(apply(event)).isEqualTo(new TopicReply.Published(List.of(1L)));
        assertThat(event.formatMin()).isEqualTo(Format.UNLIMITED_PUBLISHES);
    }

    @ParameterizedTest
    @CsvSource({"1, 1000", "409600, 2", "409601, 1", "1048576, 1"})
    void aRoundIsBoundedAndOneCommandTrimsIt(int bytes, int count) {
        subscribe("q", "");
        IntStream.rangeClosed(0, count).forEach(i -> publish(bytes));

        assertThat(undelivered()).hasSize(count);
        apply(new TopicCommand.Advance(TOPIC, count + 1L));
        assertThat(undelivered()).map(JournalBatch::first).containsExactly(count + 1L);
    }

    private List<JournalBatch> undelivered() {
        return ((TopicReply.Undelivered)
                        store.read(view -> machine.query(view, new TopicQuery.Undelivered(TOPIC, 0), 0)))
                .messages();
    }

    private Reply publish(int bytes) {
        return apply(new TopicCommand.Publish(
                TOPIC, List.of(new Publication(new Bytes(new byte[bytes]), 1, "", "", false))));
    }

    private Reply subscribe(String queue, String filter) {
        return apply(new TopicCommand.Subscribe(
                TOPIC, new Subscriber("0", "", "sqs", queue, ""), new TreeMap<>(Map.of("FilterPolicy", filter))));
    }

    private Reply apply(Command command) {
        Entry entry = new Entry(0, List.of(new Entry.Item(RequestId.NONE, command)));
        return store.write(tx -> machine.apply(tx, 1, ++index, entry)).replies().get(0);
    }
}
