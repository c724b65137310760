package io.sluice.node.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/** All deliberate mistakes, and how one is caught. */
final class Mistakes {
    private Mistakes() {}

    /** Mistakes with the queues of one tablet. */
    static List<Mistake> ofQueues() {
        return Stream.<Mistake[]>of(
                        MessageMutation.values(),
                        SendMutation.values(),
                        SharingMutation.values(),
                        TabletMutation.values(),
                        FifoMutation.values())
                .flatMap(Stream::of)
                .toList();
    }

    /** Mistakes of every kind. */
    static List<Mistake> all() {
        return Stream.of(
                        ofQueues().stream(),
                        Stream.of(MoveMutation.values()),
                        Stream.of(RelocationMutation.values()),
                        Stream.of(ScheduleMutation.values()),
                        Stream.of(JournalMutation.values()))
                .<Mistake>flatMap(some -> some)
                .toList();
    }

    /** Some seed must catch the mistake under its first rule; others that are tried may break another of its rules. */
    static void caught(Mistake mistake, int seedsMax, LongConsumer seed) {
        Seeds.assertOneCatches(
                mistake,
                seedsMax,
                number -> caught(number, seed)
                        .filter(thrown -> breaksFirstRule(mistake, thrown))
                        .isPresent());
    }

    private static boolean breaksFirstRule(Mistake mistake, Throwable thrown) {
        assertThat(thrown).isInstanceOf(Rule.BrokenRule.class);
        Rule rule = ((Rule.BrokenRule) thrown).rule();
        assertThat(mistake.broken()).as(thrown.getMessage()).contains(rule);
        return rule == mistake.broken().get(0);
    }

    private static Optional<Throwable> caught(long number, LongConsumer seed) {
        try {
            seed.accept(number);
            return Optional.empty();
        } catch (AssertionError e) {
            return Optional.of(Optional.ofNullable(e.getCause()).orElse(e));
        }
    }
}
