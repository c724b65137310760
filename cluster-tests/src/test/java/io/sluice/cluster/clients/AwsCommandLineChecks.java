package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.cluster.fault.Outage;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.NodeProcess;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** AWS's command line on queues. */
final class AwsCommandLineChecks {

    /** The first may bring one message only; a poll may meet the election of a leader. */
    private static final int RECEIVES_MAX = 4;

    private AwsCommandLineChecks() {}

    static void sendsByOneNodeAndReceivesByAnother(Cluster cluster) throws Exception {
        List<NodeProcess> nodes = cluster.nodes();
        String first = cluster.httpAddress(nodes.get(0));
        String last = cluster.httpAddress(nodes.get(nodes.size() - 1));
        AwsClients.cli(first, "create-queue", "--queue-name", "shell", "--attributes", "VisibilityTimeout=60");
        String text = "na\u00efve \"quotes\" & <tags>";

        AwsClients.cli(first, "send-message", "--queue-url", url(first), "--message-body", text);
        JsonNode message = json(AwsClients.cli(
                        last, "receive-message", "--queue-url", url(last), "--wait-time-seconds", "5"))
                .path("Messages")
                .path(0);
        AwsClients.cli(
                last,
                "delete-message",
                "--queue-url",
                url(last),
                "--receipt-handle",
                message.path("ReceiptHandle").asText());

        assertThat(message.path("Body").asText()).isEqualTo(text);
        assertThat(json(AwsClients.cli(last, "list-queues", "--queue-name-prefix", "shell"))
                        .path("QueueUrls")
                        .path(0)
                        .asText())
                .isEqualTo(url(last));
    }

    static void goesOnAtAnotherNode(Outage outage) throws Exception {
        Cluster cluster = outage.cluster();

        String first = cluster.httpAddress(outage.victim());
        String last = cluster.httpAddress(outage.survivor());
        AwsClients.cli(first, "create-queue", "--queue-name", "shell-dies");
        AwsClients.cli(first, "send-message", "--queue-url", url(first, "shell-dies"), "--message-body", "before");

        outage.begin();
        AwsClients.cli(last, "send-message", "--queue-url", url(last, "shell-dies"), "--message-body", "after");
        Set<String> bodies = new TreeSet<>();
        for (int i = 0; i < RECEIVES_MAX && bodies.size() < 2; i++) {
            json(AwsClients.cli(
                            last,
                            "receive-message",
                            "--queue-url",
                            url(last, "shell-dies"),
                            "--wait-time-seconds",
                            "5",
                            "--max-number-of-messages",
                            "10"))
                    .path("Messages")
                    .forEach(message -> bodies.add(message.path("Body").asText()));
        }
        outage.end();

        assertThat(bodies).containsExactly("after", "before");
        assertThat(json(AwsClients.cli(first, "get-queue-url", "--queue-name", "shell-dies"))
                        .path("QueueUrl")
                        .asText())
                .isEqualTo(url(first, "shell-dies"));
    }

    private static String url(String endpoint) {
        return url(endpoint, "shell");
    }

    private static String url(String endpoint, String queue) {
        return endpoint + "/000000000000/" + queue;
    }

    private static JsonNode json(String text) throws Exception {
        return new ObjectMapper().readTree(text);
    }
}
