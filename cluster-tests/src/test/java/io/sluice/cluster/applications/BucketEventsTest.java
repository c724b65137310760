package io.sluice.cluster.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.client.AccessCredentials;
import io.sluice.client.ReceivedMessage;
import io.sluice.client.SluiceClient;
import io.sluice.cluster.clients.AccessKeys;
import io.sluice.cluster.clients.Tools;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.S3Server;
import io.sluice.cluster.harness.SharedCluster;
import io.sluice.cluster.harness.Topics;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A real SeaweedFS announces its objects to a cluster that wants keys. */
@Tag("storage")
final class BucketEventsTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared(SharedCluster.WITH_KEYS);

    private static final String ACCOUNT = "737373737373";

    private final Cluster cluster = CLUSTER.get();
    private final String base = cluster.httpAddress(cluster.node(1)) + "/bucket-events/";

    @TempDir
    private Path folder;

    @Test
    void eachUploadAndDeletionBecomesOneMessage() throws IOException {
        AccessCredentials key = key("store", "sqs:*");
        Files.writeString(folder.resolve("notification.toml"), """
                [notification.webhook]
                enabled = true
                endpoint = "%squeue/uploads?bucket=backups"
                bearer_token = "%s:%s"
                """.formatted(base, key.keyId(), key.secret()));
        Path small = Files.writeString(folder.resolve("small"), "hello");
        Path large = Files.write(folder.resolve("large"), new byte[9 << 20]);
        try (SluiceClient client = client(key);
                S3Server store = new S3Server(folder)) {
            client.queues().createQueue("uploads");
            Map<String, String> aws = store.awaitBucket();

            s3(aws, "s3", "cp", small, "s3://backups/new/a b.txt");
            s3(
                    aws,
                    "s3api",
                    "put-object-tagging",
                    "--bucket=backups",
                    "--key=new/a b.txt",
                    "--tagging=TagSet=[{Key=a,Value=b}]");
            s3(aws, "s3", "cp", large, "s3://backups/large");
            s3(aws, "s3", "cp", small, "s3://backups/large");
            s3(aws, "s3", "rm", "s3://backups/new/a b.txt");

            List<String> events = new ArrayList<>();
            await().atMost(Cluster.HEALTHY_WITHIN).untilAsserted(() -> {
                for (ReceivedMessage message : Topics.drain(client, "uploads")) {
                    JsonNode record =
                            new ObjectMapper().readTree(message.body()).at("/Records/0");
                    JsonNode object = record.at("/s3/object");
                    events.add((record.path("eventName").asText() + " "
                                    + object.path("key").asText() + " "
                                    + object.path("size").asText())
                            .strip());
                }
                assertThat(events)
                        .containsExactlyInAnyOrder(
                                "ObjectCreated:Put new/a+b.txt 5",
                                "ObjectCreated:CompleteMultipartUpload large 9437184",
                                "ObjectCreated:Put large 5",
                                "ObjectRemoved:Delete new/a+b.txt");
            });
        }
    }

    @Test
    void aTopicTakesEventsOnlyFromAKeyThatMayPublish() throws Exception {
        AccessCredentials key = key("publisher", "sns:*", "sqs:*");
        AccessCredentials other = key("sender", "sqs:*");
        try (SluiceClient client = client(key)) {
            client.topics().createTopic("objects");
            client.queues().createQueue("subscribed");
            client.topics().subscribe("objects", "subscribed", Map.of());

            assertThat(post("topic/objects", "wrong:key")).isEqualTo(401);
            assertThat(post("topic/objects", other.keyId() + ":" + other.secret()))
                    .isEqualTo(403);
            assertThat(post("topic/objects", key.keyId() + ":" + key.secret())).isEqualTo(200);

            assertThat(Topics.bodies(client, "objects", "subscribed"))
                    .singleElement()
                    .asString()
                    .contains("Amazon S3 Notification", "aws:s3");
        }
    }

    private int post(String target, String token) throws IOException, InterruptedException {
        String hook = """
                {"Records": [{"eventName": "s3:ObjectCreated:Put", "eventTime": "2030-01-31T09:00:00.000Z",
                  "s3": {"bucket": {"name": "photos"}, "object": {"key": "a.jpg"}}}]}
                """;
        HttpRequest request = HttpRequest.newBuilder(URI.create(base + target))
                .header("Authorization", "Bearer " + token)
                .POST(HttpRequest.BodyPublishers.ofString(hook))
                .build();
        return HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    private static void s3(Map<String, String> aws, Object... words) {
        String url = Objects.requireNonNull(aws.get("AWS_ENDPOINT_URL_S3"));
        Tools.output(Tools.command(
                url,
                aws,
                Stream.concat(Stream.of("aws", "--endpoint-url", url), Stream.of(words))
                        .toArray()));
    }

    private AccessCredentials key(String name, String... actions) {
        try (SluiceClient root = cluster.client()) {
            return AccessKeys.create(root, ACCOUNT, name, List.of(actions));
        }
    }

    private SluiceClient client(AccessCredentials key) {
        return SluiceClient.builder(cluster.endpoints().get(0).address())
                .credentials(key)
                .build();
    }
}
