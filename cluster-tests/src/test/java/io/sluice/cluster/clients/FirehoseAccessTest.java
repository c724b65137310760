package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.client.SluiceClient;
import io.sluice.client.StartPosition;
import io.sluice.client.cli.firehose.DestinationSettings;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.SharedCluster;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("tools")
final class FirehoseAccessTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared(SharedCluster.WITH_KEYS);

    private static final String WITH_BUCKET = "565656565656";

    @Test
    void anAccountWritesOnlyToItsBucketsAndAKeyDeliversOnlyWhatItMayRead() {
        try (SluiceClient owner = client(WITH_BUCKET, "*");
                SluiceClient narrow = client(WITH_BUCKET, "firehose:*");
                SluiceClient producer = client(WITH_BUCKET, "firehose:PutRecordBatch");
                SluiceClient stranger = client("575757575757", "*")) {
            DestinationSettings bucket =
                    DestinationSettings.defaults("d", false).set("bucket", "unmounted");
            DestinationSettings http = DestinationSettings.defaults("d", true)
                    .set("bucket", "unmounted")
                    .set("url", "http://127.0.0.1:1/");
            owner.streams().createStream("secret", 1);
            var direct = bucket.creation("direct", "").build();
            var fromStream = bucket.creation(
                            "read", owner.streams().describe("secret").arn())
                    .build();

            assertThatThrownBy(() -> stranger.firehose().create(direct))
                    .hasMessageContaining("has no bucket unmounted");
            assertThatThrownBy(() -> producer.firehose().create(direct))
                    .hasMessageContaining("firehose:createdeliverystream");
            assertThatThrownBy(() -> narrow.firehose().create(fromStream)).hasMessageContaining("kinesis:getrecords");
            assertThatThrownBy(() ->
                            owner.firehose().create(http.creation("http", "").build()))
                    .hasMessageContaining("sluice:createhandler");
            owner.firehose().create(fromStream);
            narrow.firehose().create(direct);
            assertThatThrownBy(() -> narrow.firehose().replace(narrow.firehose().describe("read"), bucket.build()))
                    .hasMessageContaining("kinesis:getrecords");
            assertThat(producer.firehose().putAll("direct", List.of(new byte[1])))
                    .hasSize(1);
            assertThat(stranger.firehose().list()).isEmpty();
            aResetNeedsThePermissionsToChangeAndToRead(narrow);
            owner.firehose().list().forEach(name -> owner.firehose().delete(name, true));
        }
    }

    /** A delivery stream has no policy that could admit the messages of such a subscription. */
    @Test
    void anotherAccountCannotSubscribeTheDeliveryStreamOfATopicsOwner() {
        try (SluiceClient owner = client(WITH_BUCKET, "*");
                SluiceClient stranger = client("575757575757", "*")) {
            String topic = owner.topics().createTopic("open");
            owner.topics().setAttribute(topic, "Policy", """
                    {"Statement": [{"Effect": "Allow", "Principal": "*", "Action": "sns:Subscribe", "Resource": "%s"}]}
                    """.formatted(topic));
            String target = topic.replace(":sns:", ":firehose:").replace(":open", ":deliverystream/archive");

            assertThatThrownBy(() -> stranger.topics().subscribe(topic, "firehose", target, Map.of()))
                    .hasMessageContaining("only its own account");
            assertThat(owner.topics().subscribe(topic, "firehose", target, Map.of()))
                    .startsWith(topic);
        }
    }

    private static void aResetNeedsThePermissionsToChangeAndToRead(SluiceClient ofFirehose) {
        try (SluiceClient ofStreams = client(WITH_BUCKET, "kinesis:*");
                SluiceClient ofGroups = client(WITH_BUCKET, "kinesis:ResetConsumerGroup")) {
            StartPosition to = StartPosition.oldest();
            assertThatThrownBy(() -> ofGroups.consumerGroups().reset("secret", "pipe:p", "", to))
                    .hasMessageContaining("kinesis:updatepipe");
            assertThatThrownBy(() -> ofFirehose.consumerGroups().reset("secret", "pipe:firehose:read", "", to))
                    .hasMessageContaining("kinesis:getrecords");
            assertThatThrownBy(() -> ofStreams.consumerGroups().reset("secret", "pipe:firehose:read", "", to))
                    .hasMessageContaining("firehose:updatedestination");
            assertThat(ofFirehose.consumerGroups().reset("firehose:direct", "pipe:firehose:direct", "", to))
                    .hasSize(1);
        }
    }

    private static SluiceClient client(String account, String action) {
        return AccessKeys.client(CLUSTER.get(), AccessKeys.create(CLUSTER.get(), account, List.of(action)));
    }
}
