package io.sluice.node.sim;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.sluice.api.v1.ConsumerGroupServiceGrpc;
import io.sluice.api.v1.CreatePipeRequest;
import io.sluice.api.v1.Message;
import io.sluice.api.v1.MessageAttributeValue;
import io.sluice.api.v1.PutRecordsRequest;
import io.sluice.api.v1.QueueServiceGrpc;
import io.sluice.api.v1.ReceiveMessageRequest;
import io.sluice.api.v1.StreamServiceGrpc;
import io.sluice.api.v1.UpdateMaxRecordSizeRequest;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.StreamReply;
import io.sluice.node.command.TabletCommand;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The messages that are made of a record hold all its data, because they can outlive it. */
final class LargeRecordsTest {
    private final PipeCluster cluster = new PipeCluster(1);

    @BeforeEach
    void createStreamAndQueue() {
        cluster.createStream("s");
        cluster.createQueue("q.fifo", 0);
        cluster.call(
                StreamServiceGrpc.getUpdateMaxRecordSizeMethod(),
                UpdateMaxRecordSizeRequest.newBuilder()
                        .setStreamArn(PipeSimulation.STREAM_ARN)
                        .setMaxRecordSizeInKiB(10_240)
                        .build());
    }

    @ParameterizedTest
    @CsvSource({"0,1", "786433,1", "1048576,1", "1048577,2", "2500000,3"})
    void aPipedRecordOutlivesItsStreamsRetention(int bytes, int messages) {
        CreatePipeRequest.Builder request = PipeCluster.ofStream("s");
        request.getPipeBuilder().setPipeName("p").setQueueName("q.fifo");
        cluster.call(ConsumerGroupServiceGrpc.getCreatePipeMethod(), request.build());
        ByteString data = put(bytes);
        cluster.put("s", List.of("after key"));
        cluster.pass(10_000);

        List<Message> received = receiveAfterTwoDays();

        assertThat(received).hasSize(messages + 1).last().returns("after key\n", Message::getBody);
        assertHold(received.subList(0, messages), data);
    }

    @Test
    void soDoesADeadLetter() {
        createFailingHandler();
        ByteString data = put(2_500_000);
        cluster.pass(20_000);

        assertHold(receiveAfterTwoDays(), data);
    }

    @Test
    void aFailedRecordIsNotPassedUntilItsDeadLetterIsStored() {
        createFailingHandler();
        cluster.mistake = command -> command instanceof QueueCommand.Send ? new TabletCommand.NoOp() : command;
        cluster.put("s", List.of("bad key"));
        cluster.pass(20_000);
        cluster.mistake = command -> command;
        cluster.pass(60_000);

        assertThat(cluster.stored("q.fifo")).containsExactly("bad key");
    }

    @Test
    void aReplicaThatIsBehindCostsNoDeadLetter() {
        createFailingHandler();
        cluster.whileSending =
                (node, body) -> cluster.router.localReplies = reply -> reply instanceof StreamReply.Batches read
                        ? new StreamReply.Batches(List.of(), 1, read.nowMillis(), false)
                        : reply;
        cluster.put("s", List.of("bad key"));
        cluster.pass(20_000);
        cluster.whileSending = (node, body) -> {};
        cluster.router.localReplies = reply -> reply;
        cluster.pass(60_000);

        assertThat(cluster.stored("q.fifo")).containsExactly("bad key");
    }

    private void createFailingHandler() {
        cluster.handler("h").outage = SimulatedHandler.Outage.ANSWERS_500;
        cluster.createPipe(
                PipeCluster.ofStream("s"),
                "h",
                handler -> handler.setMaxAttempts(1).setDeadLetterQueue("q.fifo"));
    }

    private ByteString put(int size) {
        byte[] bytes = new byte[size];
        new Random(1).nextBytes(bytes);
        ByteString data = ByteString.copyFrom(bytes);
        PutRecordsRequest.Builder request = PutRecordsRequest.newBuilder().setStreamName("s");
        request.addRecordsBuilder().setPartitionKey("key").setData(data);
        assertThat(cluster.call(StreamServiceGrpc.getPutRecordsMethod(), request.build())
                        .getFailedRecordCount())
                .isZero();
        return data;
    }

    private List<Message> receiveAfterTwoDays() {
        cluster.jump(Duration.ofDays(2));
        return cluster.call(
                        QueueServiceGrpc.getReceiveMessageMethod(),
                        ReceiveMessageRequest.newBuilder()
                                .setQueueUrl("q.fifo")
                                .setMaxNumberOfMessages(10)
                                .addMessageAttributeNames("All")
                                .addMessageSystemAttributeNames("All")
                                .build())
                .getMessagesList();
    }

    private static void assertHold(List<Message> parts, ByteString data) {
        ByteString joined = ByteString.EMPTY;
        for (int i = 0; i < parts.size(); i++) {
            assertThat(attribute(parts.get(i), "Part").getStringValue())
                    .isEqualTo(parts.size() == 1 ? "" : (i + 1) + "/" + parts.size());
            joined = joined.concat(attribute(parts.get(i), "Data").getBinaryValue());
        }
        assertThat(joined).isEqualTo(data);
        assertThat(parts)
                .map(part -> part.getAttributesOrDefault("MessageDeduplicationId", part.getMessageId()))
                .doesNotHaveDuplicates();
    }

    private static MessageAttributeValue attribute(Message message, String name) {
        return message.getMessageAttributesOrDefault(name, MessageAttributeValue.getDefaultInstance());
    }
}
