package io.sluice.node.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.api.v1.MessageAttributeValue;
import io.sluice.api.v1.QueueServiceGrpc;
import io.sluice.api.v1.SendMessageRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a handler in the default format has not really processed stays. */
final class PlainHandlerTest {
    private final PipeCluster cluster = new PipeCluster(1);

    @Test
    void aMessageWhoseAttributesDoNotFitBecomesADeadLetter() {
        cluster.createQueue("q", 2);
        cluster.createPipe(PipeCluster.ofQueue("q"), "h", handler -> handler);
        var value = MessageAttributeValue.newBuilder().setDataType("String").setStringValue("x".repeat(7_000));
        cluster.call(
                QueueServiceGrpc.getSendMessageMethod(),
                SendMessageRequest.newBuilder()
                        .setQueueUrl("q")
                        .setMessageBody("large")
                        .putMessageAttributes("a", value.build())
                        .build());
        cluster.send("q", List.of("small"));
        cluster.pass(30_000);

        assertThat(cluster.handler("h").processed).containsExactly("small");
        assertThat(cluster.stored("dead-q")).containsExactly("large");
    }

    @Test
    void aFunctionThatThrowsHasFailedEvenIfItsFormatWasForgotten() {
        cluster.createQueue("q", 0);
        cluster.handler("h").outage = SimulatedHandler.Outage.THROWS;
        cluster.createPipe(
                PipeCluster.ofQueue("q"),
                "h",
                handler -> handler.setUrls(0, "http://h/2015-03-31/functions/function/invocations"));
        cluster.send("q", List.of("job"));
        cluster.pass(10_000);

        assertThat(cluster.handler("h").calls).isPositive();
        assertThat(cluster.stored("q")).containsExactly("job");
    }
}
