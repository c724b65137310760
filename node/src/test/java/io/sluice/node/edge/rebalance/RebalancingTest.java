package io.sluice.node.edge.rebalance;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In the tables, a slash separates tablets, a number is a queue's load, and one after an f is that of streams. */
final class RebalancingTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            four busy queues beside idle tablets | 500 500 500 500 / 0 / 0 | 500 to 2, 500 to 3
            the quieter of two goes              | 1000 400 / 0            | 400 to 2
            a queue leaves a busy stream         | f1000 400 / 0           | 400 to 2
            a tablet with a stream is not idle   | 500 500 / f900 / 100    | 500 to 3
            two tablets are relieved             | 600 600 / 300 300 / 0 / 0 | 600 to 3, 300 to 4
            an even load                         | 500 500 / 1000 / 400 500 | ''
            a nearly even load                   | 500 400 100 / 800       | ''
            a tiny load                          | 30 30 30 / 0 / 0        | ''
            a queue that is alone                | 5000 / 0 / 0            | ''
            a queue that dominates               | 5000 200 100 / 0 / 0    | ''
            only streams                         | f5000 / 0               | ''
            a single tablet                      | 500 500                 | ''
            """)
    void proposesOnlyWhatHelps(String name, String tablets, String steps) {
        assertThat(String.join(
                        ", ",
                        Rebalancing.of(parse(tablets)).steps().stream()
                                .map(step ->
                                        step.queue().load() + " to " + step.to().value())
                                .toList()))
                .isEqualTo(steps);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            500 500 / 500 / 500         | 1  | 1
            500 500 / 500 / 500         | 2  | 1
            500 500 / 500 500 / 500     | 2  | 2
            500 500 / 0 / 0             | 2  | 0
            500 / 500 / 500             | 2  | 0
            500 500 / 500 / 500         | -1 | 0
            """)
    void furtherTabletsCountOnlyIfTheyGetAQueue(String tablets, int further, int useful) {
        assertThat(Rebalancing.usefulTablets(parse(tablets), further)).isEqualTo(useful);
    }

    @Test
    void aTabletThatStreamsKeepBusyIsNamed() {
        List<Load> uneven = parse("f5000 100 / 1000 / f200");
        List<Load> even = parse("f5000 / f4000");

        assertThat(Rebalancing.of(uneven).heldByFixedLoad(uneven)).containsExactly(new TabletId(1));
        assertThat(Rebalancing.of(even).heldByFixedLoad(even)).isEmpty();
    }

    @Test
    void repeatedPlansComeToRestDespiteNoise() {
        for (int seed = 0; seed < 2_000; seed++) {
            Random random = new Random(seed);
            List<Load> loads = IntStream.rangeClosed(1, 2 + random.nextInt(6))
                    .mapToObj(id -> tablet(id, random.nextInt(3) * 200L, random.longs(random.nextInt(9), 1, 1_000)))
                    .toList();
            List<List<Load>> seen = new ArrayList<>(List.of(loads));
            int plans = 0;
            for (int round = 0; round < 30; round++) {
                List<Rebalancing.Step> steps =
                        Rebalancing.of(withNoise(loads, random)).steps();
                if (!steps.isEmpty()) {
                    List<Load> next = after(loads, steps);
                    assertThat(peak(next)).as("seed %d", seed).isLessThanOrEqualTo(peak(loads));
                    assertThat(seen).as("seed %d", seed).doesNotContain(next);
                    assertThat(steps).map(step -> step.queue().name()).doesNotHaveDuplicates();
                    seen.add(next);
                    loads = next;
                    plans++;
                }
            }
            assertThat(plans).as("seed %d", seed).isLessThanOrEqualTo(5);
        }
    }

    @Test
    @Timeout(60)
    void aMillionQueuesGiveAShortList() {
        List<Load> loads = new ArrayList<>();
        for (int id = 1; id <= 63; id++) {
            LongStream busy = LongStream.generate(() -> 50_000).limit(id <= 30 ? 4 : 0);
            loads.add(
                    tablet(id, 0, LongStream.concat(LongStream.generate(() -> 1).limit(16_000), busy)));
        }

        assertThat(Rebalancing.of(loads).steps())
                .hasSize(Rebalancing.STEPS_MAX)
                .allMatch(step -> step.queue().load() == 50_000);
    }

    private static List<Load> parse(String text) {
        List<Load> loads = new ArrayList<>();
        for (String tablet : text.split(" / ", -1)) {
            List<String> words = List.of(tablet.split(" ", -1));
            boolean fixed = tablet.startsWith("f");
            loads.add(tablet(
                    loads.size() + 1,
                    fixed ? Long.parseLong(words.getFirst().substring(1)) : 0,
                    words.stream().skip(fixed ? 1 : 0).mapToLong(Long::parseLong)));
        }
        return loads;
    }

    private static Load tablet(int id, long fixed, LongStream loads) {
        List<Load.Queue> queues = new ArrayList<>();
        loads.forEach(load -> queues.add(
                new Load.Queue(new ResourceName(ResourceKind.QUEUE, "000000000000", id + "-" + queues.size()), load)));
        return tablet(new TabletId(id), fixed, queues.stream());
    }

    private static Load tablet(TabletId id, long fixed, Stream<Load.Queue> queues) {
        List<Load.Queue> sorted = queues.sorted(
                        Comparator.comparing(queue -> queue.name().name()))
                .toList();
        return new Load(id, fixed + sorted.stream().mapToLong(Load.Queue::load).sum(), fixed, sorted);
    }

    /** Each queue is measured up to a tenth too high. */
    private static List<Load> withNoise(List<Load> loads, Random random) {
        return loads.stream()
                .map(one -> tablet(
                        one.tablet(),
                        one.fixed(),
                        one.queues().stream()
                                .map(queue -> new Load.Queue(
                                        queue.name(), queue.load() + random.nextLong(1 + queue.load() / 10)))))
                .toList();
    }

    private static List<Load> after(List<Load> loads, List<Rebalancing.Step> steps) {
        return loads.stream()
                .map(one -> tablet(
                        one.tablet(),
                        one.fixed(),
                        loads.stream()
                                .flatMap(from -> from.queues().stream()
                                        .filter(queue -> target(queue, from.tablet(), steps)
                                                .equals(one.tablet())))))
                .toList();
    }

    private static TabletId target(Load.Queue queue, TabletId from, List<Rebalancing.Step> steps) {
        return steps.stream()
                .filter(step -> step.queue().name().equals(queue.name()))
                .map(Rebalancing.Step::to)
                .findFirst()
                .orElse(from);
    }

    private static long peak(List<Load> loads) {
        return loads.stream().mapToLong(Load::total).max().orElseThrow();
    }
}
