package io.sluice.client.cli.saved;

import io.sluice.api.v1.BatchResultErrorEntry;
import io.sluice.api.v1.SendMessageBatchRequest;
import io.sluice.api.v1.SendMessageBatchRequestEntry;
import io.sluice.api.v1.SendMessageBatchResponse;
import io.sluice.api.v1.SendMessageBatchResultEntry;
import io.sluice.client.cli.support.BackgroundCall;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Sends entries in batches, while its caller prepares the next ones. Calls that run at once can be stored in any order,
 * so a batch waits for each running one that shares a message group with it. No batch begins after a failure is known.
 * For one thread.
 */
final class ImportBatches {
    private static final int ENTRIES_MAX = 100;
    private static final int BYTES_MAX = 1 << 20;

    private final Function<SendMessageBatchRequest.Builder, SendMessageBatchResponse> call;
    private final String input;
    private final int runningMax;
    private final Deque<Running> running = new ArrayDeque<>();

    private Batch next = new Batch();
    private boolean failed;
    private long sent;
    private long replayed;

    /** The id of an entry is its index. */
    private static final class Batch {
        final SendMessageBatchRequest.Builder request =
                SendMessageBatchRequest.newBuilder().setStopGroupAtFailure(true);
        final List<Long> lines = new ArrayList<>();
        final Set<String> groups = new HashSet<>();
        long bytes;
    }

    private record Running(Batch batch, BackgroundCall<SendMessageBatchResponse> response) {}

    /**
     * @param call blocks, and is called on other threads
     * @param input what errors call the input
     * @param runningMax 1 keeps the order of all messages
     */
    ImportBatches(
            Function<SendMessageBatchRequest.Builder, SendMessageBatchResponse> call, String input, int runningMax) {
        this.call = call;
        this.input = input;
        this.runningMax = runningMax;
    }

    void add(SendMessageBatchRequestEntry.Builder entry, long bytes, long line) throws IOException {
        if (next.lines.size() == ENTRIES_MAX || next.bytes + bytes > BYTES_MAX) {
            start();
        }
        next.request.addEntries(entry.setId(Integer.toString(next.lines.size())));
        next.lines.add(line);
        next.bytes += bytes;
        if (!entry.getMessageGroupId().isEmpty()) {
            next.groups.add(entry.getMessageGroupId());
        }
    }

    /** Sends what was added, unless a batch has failed, and waits for all responses. */
    void flush() throws IOException {
        if (!failed && !next.lines.isEmpty()) {
            start();
        }
        while (!running.isEmpty()) {
            awaitOldest();
        }
    }

    long sent() {
        return sent;
    }

    /** How many messages the queue recognized by their keys, and did not store again. */
    long replayed() {
        return replayed;
    }

    private void start() throws IOException {
        Batch batch = next;
        while (running.size() == runningMax
                || running.stream().anyMatch(one -> !Collections.disjoint(one.batch.groups, batch.groups))) {
            awaitOldest();
        }
        next = new Batch();
        running.add(new Running(batch, BackgroundCall.start(() -> call.apply(batch.request))));
    }

    /** Throws the first failure only, after it has counted the other running batches. */
    private void awaitOldest() throws IOException {
        try {
            count(running.remove());
        } catch (IOException | RuntimeException e) {
            if (!failed) {
                failed = true;
                flush();
                throw e;
            }
        }
    }

    private void count(Running one) throws IOException {
        SendMessageBatchResponse response = one.response.await();
        long known = response.getSuccessfulList().stream()
                .filter(SendMessageBatchResultEntry::getReplayed)
                .count();
        replayed += known;
        sent += response.getSuccessfulCount() - known;
        Optional<BatchResultErrorEntry> first =
                response.getFailedList().stream().min(Comparator.comparingInt(ImportBatches::index));
        if (first.isPresent()) {
            throw JsonRecords.bad(
                    input, one.batch.lines.get(index(first.get())), first.get().getMessage());
        }
    }

    private static int index(BatchResultErrorEntry entry) {
        return Integer.parseInt(entry.getId());
    }
}
