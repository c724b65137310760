package io.sluice.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.api.v1.ConsumeStreamRequest;
import io.sluice.api.v1.Lease;
import io.sluice.api.v1.ShardRecord;
import io.sluice.api.v1.ShardRecords;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a member checkpoints of a batch with the records 1 and 2. */
@Timeout(60)
final class ShardWorkerTest {
    private final List<String> checkpoints = new ArrayList<>();
    private final ShardWorker worker = new ShardWorker(
            Lease.getDefaultInstance(),
            StreamConsumerOptions.of("s", "readers").withErrors(error -> {}),
            this::sent,
            () -> true);

    @Test
    void aStopCheckpointsTheRecordsThatAreDone() {
        run(record -> worker.release());

        assertThat(checkpoints).containsExactly("1");
    }

    @Test
    void aProcessorThatReturnsAfterItsShardWasLostHasNotSucceeded() {
        run(record -> worker.lose());

        assertThat(checkpoints).isEmpty();
    }

    @Test
    void aProcessorThatReturnsInterruptedHasNotSucceeded() {
        run(record -> {
            worker.release();
            Thread.currentThread().interrupt();
        });

        assertThat(checkpoints).isEmpty();
    }

    @Test
    void aFlushThatReturnsAfterItsShardWasLostHasNotSucceeded() {
        runWithFlush(worker::lose);

        assertThat(checkpoints).isEmpty();
    }

    @Test
    void aFlushThatFailsCheckpointsNothing() {
        runWithFlush(() -> {
            worker.release();
            throw new IllegalStateException("the disk is full");
        });

        assertThat(checkpoints).isEmpty();
    }

    private void runWithFlush(Runnable flush) {
        run(new RecordProcessor() {
            @Override
            public void process(StreamRecord record) {}

            @Override
            public void flush() {
                flush.run();
            }
        });
    }

    private void run(RecordProcessor processor) {
        worker.receive(ShardRecords.newBuilder()
                .addRecords(ShardRecord.newBuilder().setSequenceNumber("1"))
                .addRecords(ShardRecord.newBuilder().setSequenceNumber("2"))
                .build());
        worker.run(lease -> processor);
    }

    private void sent(ConsumeStreamRequest.Builder request) {
        if (!request.getCheckpoint().getSequenceNumber().isEmpty()) {
            checkpoints.add(request.getCheckpoint().getSequenceNumber());
        }
    }
}
