package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import software.amazon.awssdk.http.Protocol;
import software.amazon.awssdk.http.nio.netty.NettyNioAsyncHttpClient;
import software.amazon.awssdk.services.sqs.SqsAsyncClient;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import software.amazon.awssdk.services.sqs.model.QueueDoesNotExistException;
import software.amazon.awssdk.services.sqs.model.ReceiptHandleIsInvalidException;
import software.amazon.awssdk.services.sqs.model.SqsException;

/** AWS's SDK for Java against a healthy cluster. */
@Tag("api")
final class AwsSdkTest {

    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared();

    /** Without TLS the SDK negotiates nothing: it begins with HTTP/2, as it does for Kinesis. */
    @Test
    void aQueueLivesItsLifeByHttp2InTheClear() {
        Cluster cluster = CLUSTER.get();
        String endpoint = cluster.httpAddress(cluster.nodes().get(0));
        try (SqsAsyncClient client =
                JavaSdk.async(endpoint, NettyNioAsyncHttpClient.builder().protocol(Protocol.HTTP2))) {
            String url =
                    client.createQueue(q -> q.queueName("sdk-http2")).join().queueUrl();
            client.sendMessage(m -> m.queueUrl(url).messageBody(AwsSdkChecks.CORNERS))
                    .join();
            Message message = client.receiveMessage(r -> r.queueUrl(url).waitTimeSeconds(20))
                    .join()
                    .messages()
                    .get(0);
            client.deleteMessage(d -> d.queueUrl(url).receiptHandle(message.receiptHandle()))
                    .join();

            assertThat(message.body()).isEqualTo(AwsSdkChecks.CORNERS);
            assertThat(client.receiveMessage(r -> r.queueUrl(url)).join().messages())
                    .isEmpty();
            client.deleteQueue(q -> q.queueUrl(url)).join();
        }
    }

    @Test
    void fifoQueuesAttributesAndErrorsAreWhatTheSdkKnows() throws Exception {
        Cluster cluster = CLUSTER.get();
        try (SqsClient client = JavaSdk.sync(cluster.httpAddress(cluster.nodes().get(0)))) {
            String url = client.createQueue(
                            q -> q.queueName("sdk.fifo").attributes(Map.of(QueueAttributeName.FIFO_QUEUE, "true")))
                    .queueUrl();
            var first = client.sendMessage(
                    m -> m.queueUrl(url).messageBody("x").messageGroupId("g").messageDeduplicationId("d"));
            var again = client.sendMessage(
                    m -> m.queueUrl(url).messageBody("y").messageGroupId("g").messageDeduplicationId("d"));

            assertThat(again.messageId()).isEqualTo(first.messageId());
            assertThat(again.sequenceNumber()).isEqualTo(first.sequenceNumber());
            assertThat(client.getQueueAttributes(a ->
                                    a.queueUrl(url).attributeNames(QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES))
                            .attributes())
                    .containsExactly(Map.entry(QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES, "1"));
            assertThatThrownBy(() -> client.getQueueUrl(q -> q.queueName("nowhere")))
                    .isInstanceOf(QueueDoesNotExistException.class);
            assertThatThrownBy(() -> client.deleteMessage(d -> d.queueUrl(url).receiptHandle("garbage")))
                    .isInstanceOf(ReceiptHandleIsInvalidException.class);
            assertThatThrownBy(() -> client.receiveMessage(r -> r.queueUrl(url).maxNumberOfMessages(11)))
                    .isInstanceOfSatisfying(
                            SqsException.class,
                            refused -> assertThat(refused.awsErrorDetails().errorCode())
                                    .isEqualTo("InvalidParameterValue"));
        }
    }
}
