package io.sluice.client.cli.relocation;

import io.sluice.api.v1.PlacementServiceGrpc;
import io.sluice.api.v1.RelocateQueueRequest;
import io.sluice.api.v1.Relocation;
import io.sluice.api.v1.RelocationState;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.client.cli.support.CommandFailure;
import io.sluice.client.cli.support.ExitCode;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Begins relocations and waits for their end. A wait that cannot tell the outcome throws {@link CommandFailure}.
 *
 * @param progress gets a line for each step, and one every few seconds of a long copy
 * @param timeout of each wait
 */
public record Relocations(SluiceClient client, PrintWriter progress, Duration timeout) {
    public static final int TIMEOUT_SECONDS = 86_400;

    private static final long POLL_MILLIS = 250;
    private static final long SHOWN_EVERY_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** Returns when the queue is where it should be, and throws {@link CommandFailure} if it stays. */
    public Optional<RelocationView> relocate(RelocateQueueRequest request) {
        Optional<RelocationView> ended = begin(request).map(this::await);
        if (ended.isPresent() && !ended.get().isCompleted()) {
            throw new CommandFailure(
                    ExitCode.ERROR,
                    "the relocation was cancelled, and " + ended.get().text());
        }
        return ended;
    }

    /** Empty if the queue is there already. */
    Optional<RelocationView> begin(RelocateQueueRequest request) {
        var response = client.services().call(PlacementServiceGrpc.getRelocateQueueMethod(), request);
        return response.hasRelocation() ? Optional.of(new RelocationView(response.getRelocation())) : Optional.empty();
    }

    /** Returns the relocation as it has ended. */
    RelocationView await(RelocationView begun) {
        long startNanos = System.nanoTime();
        long shownNanos = startNanos;
        Optional<Relocation> shown = Optional.empty();
        RelocationView now = begun;
        while (now.isRunning()) {
            Relocation running = now.relocation();
            boolean due = System.nanoTime() - shownNanos > SHOWN_EVERY_NANOS;
            if (shown.filter(last ->
                            due ? last.equals(running) : last.getDetail().equals(running.getDetail()))
                    .isEmpty()) {
                progress.println(now.text());
                shown = Optional.of(running);
                shownNanos = System.nanoTime();
            }
            if (System.nanoTime() - startNanos > timeout.toNanos()) {
                throw new CommandFailure(
                        ExitCode.CONDITION,
                        "queue " + running.getQueueName() + " still relocates; see 'sluice status'");
            }
            pause();
            now = new RelocationView(poll(running));
        }
        return now;
    }

    private Relocation poll(Relocation running) {
        try {
            Relocation latest = client.services()
                    .call(PlacementServiceGrpc.getDescribePlacementMethod())
                    .getRelocation();
            if (latest.getNumber() > running.getNumber()) {
                return outcome(running);
            }
            // A node that does not reach the catalog's leader may still show an earlier one.
            return latest.getNumber() == running.getNumber() ? latest : running;
        } catch (SluiceException.Unavailable | SluiceException.TimedOut e) {
            return running.toBuilder()
                    .setDetail("no node of --endpoints answers")
                    .build();
        } catch (SluiceException.Rejected e) {
            throw new CommandFailure(
                    ExitCode.ERROR,
                    "the relocation of queue " + running.getQueueName() + " was recorded, but its outcome is unknown: "
                            + e.getMessage());
        }
    }

    /** The cluster remembers only its last relocation. For an earlier one, the queue's tablet tells the outcome. */
    private Relocation outcome(Relocation ended) {
        Optional<Integer> tablet =
                DescribedQueue.read(client, path(ended)).placement().map(placement -> placement.getTabletId());
        if (tablet.isEmpty()) {
            return ended;
        }
        return tablet.get() == ended.getToTabletId()
                ? ended.toBuilder()
                        .setState(RelocationState.RELOCATION_STATE_COMPLETED)
                        .clearDetail()
                        .build()
                : ended.toBuilder()
                        .setState(RelocationState.RELOCATION_STATE_CANCELLED)
                        .setFromTabletId(tablet.get())
                        .setDetail("the reason is no longer known")
                        .build();
    }

    /** The end of the queue's URL, which the nodes take for the whole. */
    private static String path(Relocation relocation) {
        return relocation.getAccount() + "/" + relocation.getQueueName();
    }

    private static void pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.ERROR, "interrupted; the relocation goes on");
        }
    }
}
