package io.sluice.cluster.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.sluice.api.v1.ReceiveMessageRequest;
import io.sluice.api.v1.SendMessageRequest;
import io.sluice.cluster.harness.Endpoint;
import java.time.Duration;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** Without a majority a node answers only with errors that a client may retry. */
final class NoMajorityCheck {

    private static final Duration DEADLINE = Duration.ofSeconds(4);

    private NoMajorityCheck() {}

    static void run(Outage outage) {
        String url = outage.cluster().createQueue("majority-crash-refused", Map.of());
        for (int round = 0; round < outage.rounds(); round++) {
            outage.begin();
            refuses(outage.cluster().endpoint(outage.survivor()), url);
            outage.end();
        }
    }

    private static void refuses(Endpoint survivor, String url) {
        SendMessageRequest send = SendMessageRequest.newBuilder()
                .setQueueUrl(url)
                .setMessageBody("body")
                .build();
        ReceiveMessageRequest receive = ReceiveMessageRequest.newBuilder()
                .setQueueUrl(url)
                .setWaitTimeSeconds(2)
                .build();

        isRetryable(() -> survivor.queues(DEADLINE).sendMessage(send));
        isRetryable(() -> survivor.queues(DEADLINE).receiveMessage(receive));
    }

    private static void isRetryable(ThrowingCallable call) {
        StatusRuntimeException refusal = catchThrowableOfType(StatusRuntimeException.class, call);

        assertThat(refusal).isNotNull();
        assertThat(refusal.getStatus().getCode()).isIn(Status.Code.UNAVAILABLE, Status.Code.DEADLINE_EXCEEDED);
    }
}
