package io.sluice.node.edge.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.api.v1.DeleteQueueRequest;
import io.sluice.api.v1.MessageAttributeValue;
import io.sluice.api.v1.SendMessageBatchRequest;
import org.junit.jupiter.api.Test;

final class RequestChecksumTest {
    private static final MessageAttributeValue VALUE = MessageAttributeValue.getDefaultInstance();

    @Test
    void aRequestWithOnlyAResourceAndAnIdHasAChecksum() {
        var request = DeleteQueueRequest.newBuilder().setQueueUrl("jobs");
        assertThat(RequestChecksum.of(request.build())).isZero();

        assertThat(RequestChecksum.of(request.setRequestId("id").build())).isNotZero();
    }

    @Test
    void aRetryMayChangeItsHostItsTraceAndTheOrderOfAttributes() {
        var first = SendMessageBatchRequest.newBuilder().setRequestId("id").setQueueUrl("http://n1/jobs");
        first.addEntriesBuilder()
                .setMessageBody("x")
                .putMessageAttributes("a", VALUE)
                .putMessageAttributes("b", VALUE);
        var retry = SendMessageBatchRequest.newBuilder().setRequestId("id").setQueueUrl("http://n2/jobs");
        retry.addEntriesBuilder()
                .setMessageBody("x")
                .putMessageAttributes("b", VALUE)
                .putMessageAttributes("a", VALUE)
                .putMessageSystemAttributes("AWSTraceHeader", VALUE);
        assertThat(RequestChecksum.of(retry.build())).isEqualTo(RequestChecksum.of(first.build()));

        retry.getEntriesBuilder(0).setMessageBody("y");
        assertThat(RequestChecksum.of(retry.build())).isNotEqualTo(RequestChecksum.of(first.build()));
    }
}
