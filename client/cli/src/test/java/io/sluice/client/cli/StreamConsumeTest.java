package io.sluice.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import io.sluice.api.v1.ConsumeStreamRequest;
import io.sluice.api.v1.ConsumeStreamResponse;
import io.sluice.api.v1.ConsumerGroupServiceGrpc.ConsumerGroupServiceImplBase;
import io.sluice.api.v1.DescribeConsumerGroupRequest;
import io.sluice.api.v1.DescribeConsumerGroupResponse;
import io.sluice.api.v1.GroupHeartbeat;
import io.sluice.api.v1.Lease;
import io.sluice.api.v1.ShardRecord;
import io.sluice.api.v1.ShardRecords;
import io.sluice.client.cli.Terminal.Ended;
import io.sluice.client.cli.support.ExitCode;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code stream consume} checkpoints only what it wrote, and succeeds only if the checkpoint is stored. */
@Timeout(60)
final class StreamConsumeTest {
    @RegisterExtension
    private final Terminal terminal = new Terminal();

    private final OneShard shard = new OneShard();

    @Test
    void anEmptyRecordIsAnEmptyLine() throws IOException {
        assertThat(terminal.run(consume())).isEqualTo(new Ended(ExitCode.OK, "a\n\nc\n", ""));
        assertThat(shard.checkpoint).isEqualTo("3");
    }

    @Test
    void theCheckpointStaysBeforeWhatWasNotWritten() throws IOException {
        Ended ended = terminal.run(Terminal.fullAfter(1), consume());

        assertThat(ended.code()).isEqualTo(ExitCode.ERROR);
        assertThat(shard.checkpoint).isEqualTo("1");
    }

    @Test
    void aCheckpointThatIsLostIsAFailure() throws IOException {
        shard.losesCheckpoints = true;

        Ended ended = terminal.run(consume());

        assertThat(ended.code()).isEqualTo(ExitCode.ERROR);
        assertThat(ended.err()).contains("will come again");
    }

    private String[] consume() throws IOException {
        return new String[] {"stream", "consume", "s", "readers", "--max", "3", "--endpoints", terminal.serve(shard)};
    }

    /** Gives its member one batch, of the records numbered 1 to 4. */
    private static final class OneShard extends ConsumerGroupServiceImplBase {
        private static final Lease LEASE =
                Lease.newBuilder().setShardId("shard").setFencingNumber(1).build();
        private static final List<String> DATA = List.of("a", "", "c", "d");

        private volatile String checkpoint = "";
        private volatile boolean losesCheckpoints;

        @Override
        public void describeConsumerGroup(
                DescribeConsumerGroupRequest request, StreamObserver<DescribeConsumerGroupResponse> out) {
            var response = DescribeConsumerGroupResponse.newBuilder();
            response.addShardsBuilder().setShardId(LEASE.getShardId()).setCheckpoint(checkpoint);
            out.onNext(response.build());
            out.onCompleted();
        }

        @Override
        public StreamObserver<ConsumeStreamRequest> consumeStream(StreamObserver<ConsumeStreamResponse> out) {
            return new StreamObserver<>() {
                private boolean polled;

                @Override
                public void onNext(ConsumeStreamRequest request) {
                    var response = ConsumeStreamResponse.newBuilder().setHeartbeat(GroupHeartbeat.getDefaultInstance());
                    if (request.hasJoin()) {
                        response.setAssigned(LEASE);
                    } else if (request.hasPoll() && !polled) {
                        polled = true;
                        response.setRecords(batch());
                    } else if (request.hasCheckpoint() && !losesCheckpoints) {
                        checkpoint = request.getCheckpoint().getSequenceNumber();
                    }
                    out.onNext(response.build());
                }

                @Override
                public void onError(Throwable cancelled) {}

                @Override
                public void onCompleted() {
                    out.onCompleted();
                }
            };
        }

        private static ShardRecords.Builder batch() {
            ShardRecords.Builder batch = ShardRecords.newBuilder().setLease(LEASE);
            for (String data : DATA) {
                batch.addRecords(ShardRecord.newBuilder()
                        .setSequenceNumber(Integer.toString(batch.getRecordsCount() + 1))
                        .setData(ByteString.copyFromUtf8(data)));
            }
            return batch;
        }
    }
}
