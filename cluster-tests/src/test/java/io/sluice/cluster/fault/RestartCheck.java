package io.sluice.cluster.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.api.v1.GetQueueAttributesRequest;
import io.sluice.api.v1.SendMessageRequest;
import io.sluice.cluster.harness.Cluster;
import java.util.Map;

/** A queue has the same attributes and counters after all nodes were stopped and started. */
final class RestartCheck {
    private static final int MESSAGES = 50;

    private RestartCheck() {}

    static void run(Outage outage) {
        Cluster cluster = outage.cluster();
        String url = cluster.createQueue("restart-kept", Map.of("VisibilityTimeout", "77"));
        for (int i = 0; i < MESSAGES; i++) {
            cluster.endpoints()
                    .get(i % 3)
                    .queues()
                    .sendMessage(SendMessageRequest.newBuilder()
                            .setQueueUrl(url)
                            .setMessageBody("body " + i)
                            .build());
        }
        Map<String, String> before = attributes(cluster, url);

        outage.begin();
        outage.end();

        assertThat(attributes(cluster, url)).isEqualTo(before).containsEntry("VisibilityTimeout", "77");
        assertThat(before).containsEntry("ApproximateNumberOfMessages", Integer.toString(MESSAGES));
    }

    private static Map<String, String> attributes(Cluster cluster, String url) {
        return cluster.endpoints()
                .get(0)
                .queues()
                .getQueueAttributes(GetQueueAttributesRequest.newBuilder()
                        .setQueueUrl(url)
                        .addAttributeNames("All")
                        .build())
                .getAttributesMap();
    }
}
