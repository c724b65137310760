package io.sluice.client;

import io.sluice.api.v1.ConsumeStreamRequest;
import io.sluice.api.v1.Lease;
import io.sluice.api.v1.ShardCheckpoint;
import io.sluice.api.v1.ShardRecord;
import io.sluice.api.v1.ShardRecords;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/** Feeds the records of one lease to a processor, and checkpoints after each batch. */
final class ShardWorker {
    private static final long BACKOFF_MILLIS_FIRST = 100;
    private static final long BACKOFF_MILLIS_MAX = 5_000;
    private static final int REASON_CHARS_MAX = 1_024;

    private final Lease lease;
    private final StreamConsumerOptions options;
    private final Consumer<ConsumeStreamRequest.Builder> send;
    private final BooleanSupplier connected;

    /** At most one batch, because one is polled at a time; and an empty one that wakes the worker to stop. */
    private final BlockingQueue<ShardRecords> batches = new ArrayBlockingQueue<>(2);

    private final CountDownLatch stop = new CountDownLatch(1);
    private volatile boolean lost;
    private String processed = "";

    ShardWorker(
            Lease lease,
            StreamConsumerOptions options,
            Consumer<ConsumeStreamRequest.Builder> send,
            BooleanSupplier connected) {
        this.lease = lease;
        this.options = options;
        this.send = send;
        this.connected = connected;
    }

    void receive(ShardRecords batch) {
        batches.offer(batch);
    }

    /** Ends after the current record, with a checkpoint. */
    void release() {
        stop.countDown();
        receive(ShardRecords.getDefaultInstance());
    }

    void lose() {
        lost = true;
        release();
    }

    void run(Function<ShardLease, RecordProcessor> processors) {
        try {
            RecordProcessor processor = processors.apply(new ShardLease(lease.getShardId(), lease.getFencingNumber()));
            RecordProcessor.Ending ending = RecordProcessor.Ending.LOST;
            try {
                ending = consume(processor);
            } finally {
                processor.close(ending);
            }
        } catch (Exception | Error e) {
            options.errors().accept(e);
            // A new processor begins at the last checkpoint.
            pause(BACKOFF_MILLIS_MAX);
            send.accept(ConsumeStreamRequest.newBuilder()
                    .setCheckpoint(ShardCheckpoint.newBuilder().setLease(lease).setRelease(true)));
        }
    }

    private RecordProcessor.Ending consume(RecordProcessor processor) throws Exception {
        send.accept(ConsumeStreamRequest.newBuilder().setPoll(lease));
        while (true) {
            ShardRecords batch = batches.take();
            send.accept(ConsumeStreamRequest.newBuilder().setPoll(lease));
            boolean whole = true;
            for (int i = 0; whole && i < batch.getRecordsCount(); i++) {
                whole = process(processor, batch.getRecords(i));
            }
            if (isLost()) {
                return RecordProcessor.Ending.LOST;
            }
            boolean end = whole && batch.getEndOfShard();
            boolean release = stop.getCount() == 0;
            checkpoint(
                    processor, ShardCheckpoint.newBuilder().setEndOfShard(end).setRelease(release));
            if (end || release) {
                return end ? RecordProcessor.Ending.SHARD_ENDED : RecordProcessor.Ending.RELEASED;
            }
        }
    }

    /** False if the worker was stopped first. */
    private boolean process(RecordProcessor processor, ShardRecord record) throws Exception {
        long backoffMillis = BACKOFF_MILLIS_FIRST;
        for (long attempt = 1; stop.getCount() > 0 && !isLost(); attempt++) {
            try {
                processor.process(StreamRecord.of(lease.getShardId(), record));
                failIfInterrupted();
                processed = record.getSequenceNumber();
                return true;
            } catch (Exception e) {
                options.errors().accept(e);
                if (attempt >= options.attemptsMax() && stop.getCount() > 0) {
                    String reason = e.toString();
                    processed = record.getSequenceNumber();
                    checkpoint(
                            processor,
                            ShardCheckpoint.newBuilder()
                                    .setFailure(reason.substring(0, Math.min(reason.length(), REASON_CHARS_MAX))));
                    return true;
                }
                pause(backoffMillis);
                backoffMillis = Math.min(BACKOFF_MILLIS_MAX, 2 * backoffMillis);
            }
        }
        return false;
    }

    private void checkpoint(RecordProcessor processor, ShardCheckpoint.Builder checkpoint) throws Exception {
        processor.flush();
        failIfInterrupted();
        if (!isLost()) {
            send.accept(ConsumeStreamRequest.newBuilder()
                    .setCheckpoint(checkpoint.setLease(lease).setSequenceNumber(processed)));
        }
    }

    /** A processor that returns interrupted may have left its work unfinished. */
    private static void failIfInterrupted() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException("the processor was interrupted");
        }
    }

    private boolean isLost() {
        return lost || !connected.getAsBoolean();
    }

    private void pause(long millis) {
        try {
            var unused = stop.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            release();
        }
    }
}
