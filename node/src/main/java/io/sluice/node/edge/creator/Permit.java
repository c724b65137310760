package io.sluice.node.edge.creator;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The latest decision about one piece of work, for a loop that cannot wait for it. Each look asks again if the last
 * question is old enough. For one thread at a time.
 */
public final class Permit {
    private static final long ASK_AFTER_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /** A permission that was asked for longer ago counts no more, so the work waits while no answer comes. */
    private static final long VALID_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Supplier<CompletableFuture<Optional<String>>> ask;
    private final LongSupplier clockNanos;

    private Optional<Question> open = Optional.empty();
    private Optional<Question> answered = Optional.empty();

    private record Question(long askedNanos, CompletableFuture<Optional<String>> refusal) {}

    /** @param ask one of {@link WorkPermissions} */
    public Permit(Supplier<CompletableFuture<Optional<String>>> ask, LongSupplier clockNanos) {
        this.ask = ask;
        this.clockNanos = clockNanos;
    }

    /** Whether the work may go on now. */
    public boolean isGranted() {
        long nowNanos = clockNanos.getAsLong();
        takeAnswer();
        if (open.isEmpty() && !wasAskedWithin(ASK_AFTER_NANOS, nowNanos)) {
            open = Optional.of(new Question(
                    nowNanos,
                    WorkPermissions.orUnreadable(CompletableFuture.allOf().thenCompose(now -> ask.get()))));
            takeAnswer();
        }
        return wasAskedWithin(VALID_NANOS, nowNanos) && refusal().isEmpty();
    }

    /** The refusal that the last look has found. Empty also while the work only waits for an answer. */
    public Optional<String> refusal() {
        return answered.flatMap(question -> question.refusal().join());
    }

    private void takeAnswer() {
        if (open.filter(question -> question.refusal().isDone()).isPresent()) {
            answered = open;
            open = Optional.empty();
        }
    }

    private boolean wasAskedWithin(long nanos, long nowNanos) {
        return answered.filter(question -> nowNanos - question.askedNanos() < nanos)
                .isPresent();
    }
}
