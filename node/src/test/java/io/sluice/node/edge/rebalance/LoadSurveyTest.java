package io.sluice.node.edge.rebalance;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Query;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.command.TopicQuery;
import io.sluice.node.command.TopicReply;
import io.sluice.node.model.JournalSummary;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.queue.QueueCount;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class LoadSurveyTest {
    private static final TabletId HERE = new TabletId(1);

    /** The catalog has this queue on another tablet. */
    private static final long COPY = 7;

    private final NavigableMap<Long, QueueCount> queues = new TreeMap<>();
    private long appended = 1_000;
    private long nanos;
    private final LoadSurvey survey = new LoadSurvey((tablet, query) -> answer(query), () -> nanos);

    @Test
    void messagesCountWhenTheyEnterAndWhenTheyLeave() {
        count(1, 500, 500);
        count(2, 900, 0);

        Load load = inTwoSeconds(() -> {
            count(1, 500, 300);
            count(2, 1_200, 0);
            appended += 50;
        });

        assertThat(load).isEqualTo(new Load(HERE, 450, 50, List.of(queue(2, 300), queue(1, 100))));
    }

    @Test
    void theCountersThatAQueueBringsAlongAreNoLoad() {
        assertThat(inTwoSeconds(() -> count(1, 1_000_000, 0))).isEqualTo(Load.idle(HERE));
    }

    @Test
    void theCopyOfARelocationIsLoadButNoCandidate() {
        count(COPY, 0, 0);

        assertThat(inTwoSeconds(() -> count(COPY, 400, 400))).isEqualTo(new Load(HERE, 200, 0, List.of()));
    }

    @Test
    void allPagesCountAndOnlyTheBusiestAreNamed() {
        long last = 2L * LoadSurvey.PAGE;
        LongStream.rangeClosed(1, last).forEach(id -> count(id, 0, 0));

        Load load = inTwoSeconds(() -> LongStream.rangeClosed(1, last).forEach(id -> count(id, id, 0)));

        assertThat(load.total()).isEqualTo(last * (last + 1) / 2);
        assertThat(load.queues()).hasSize(Rebalancing.CANDIDATES_MAX).startsWith(queue(last, last));
    }

    private Load inTwoSeconds(Runnable traffic) {
        LoadSurvey.Sample first = survey.sample(HERE);
        traffic.run();
        nanos += TimeUnit.SECONDS.toNanos(2);
        return survey.since(first);
    }

    private void count(long id, long added, long stored) {
        queues.put(id, new QueueCount(new ResourceId(id), added, stored));
    }

    private static Load.Queue queue(long id, long load) {
        return new Load.Queue(new ResourceName(ResourceKind.QUEUE, "000000000000", Long.toString(id)), load);
    }

    private Reply answer(Query query) {
        return switch (query) {
            case QueueQuery.CountMessages page ->
                new QueueReply.Counted(queues.tailMap(page.after(), false).values().stream()
                        .limit(page.countMax())
                        .toList());
            case TopicQuery.Statistics _ -> new TopicReply.Statistics(journal(10_001), 0);
            case StreamQuery.Statistics _ -> new StreamReply.Statistics(journal(10_002));
            case CatalogQuery.GetName get ->
                new CatalogReply.Names(List.of(queue(get.resource().value(), 0).name()), false);
            case CatalogQuery.Locate locate -> {
                long id = Long.parseLong(locate.name().name());
                yield new CatalogReply.Placed(new ResourceId(id), id == COPY ? new TabletId(2) : HERE, true);
            }
            default -> throw new AssertionError(query);
        };
    }

    private List<JournalSummary> journal(long resource) {
        return List.of(new JournalSummary("any", 0, appended, 0, 0, 0, new ResourceId(resource)));
    }
}
