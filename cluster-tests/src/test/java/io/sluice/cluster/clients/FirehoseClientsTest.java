package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import io.sluice.client.cli.firehose.DestinationSettings;
import io.sluice.cluster.harness.TestHandler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.firehose.FirehoseClient;
import software.amazon.awssdk.services.firehose.model.Record;

/** Delivery streams and channels as other people's clients, our command line and an HTTP endpoint see them. */
@Timeout(600)
final class FirehoseClientsTest extends DeliveryCluster {
    private static final int RECORDS = 10_000;

    @BeforeEach
    void storeSchema() {
        client.firehose()
                .putSchema(
                        "shop.orders",
                        "n bigint, paid boolean, price decimal(10,2), at timestamp, day date, ratio double,"
                                + " tags array<string>, buyer struct<name:string, age:tinyint>, counts map<string,int>",
                        false);
    }

    @ParameterizedTest
    @Tag("tools")
    @ValueSource(strings = {"direct_puts", "topic", "partitions", "parquet", "settings", "refusals", "channels"})
    void boto(String check) {
        assertThat(AwsClients.python("firehose_operations.py").output(endpoint, BUCKETS.toString(), check))
                .contains("all held");
    }

    @Test
    @Tag("tools")
    void theSdksForJavaAndJavaScriptAndALoggerPutEachRecordOnce() throws IOException {
        List<String> names = List.of("java", "javascript", "winston");
        names.forEach(name -> operator.run("firehose create " + name + " --bucket sdks --interval 1"));
        try (FirehoseClient sdk = JavaSdk.sync(FirehoseClient.builder(), endpoint)) {
            List<Record> records = IntStream.range(0, RECORDS)
                    .mapToObj(number -> Record.builder()
                            .data(SdkBytes.fromUtf8String(Integer.toString(number)))
                            .build())
                    .toList();
            Lists.partition(records, 500)
                    .forEach(batch -> sdk.putRecordBatch(
                            put -> put.deliveryStreamName("java").records(batch)));
        }
        Tools.output(Tools.command(
                endpoint,
                Map.of("NODE_PATH", Tools.path("node/node_modules").toString()),
                "node",
                ForeignClient.root().resolve("src/test/node/firehose_client.js"),
                endpoint,
                RECORDS));
        for (String name : names) {
            files("sdks/" + name).awaitNumbers(RECORDS);
        }
    }

    @Test
    @Tag("release")
    void openTofuAppliesPlansNothingUpdatesAndDestroys(@TempDir Path module) throws IOException {
        Path scripts = ForeignClient.root().resolve("src/test/tools");
        Files.copy(scripts.resolve("firehose.tf"), module.resolve("main.tf"));
        assertThat(Tools.output(Tools.command(
                        endpoint,
                        Map.of(),
                        scripts.resolve("terraform.sh"),
                        Tools.path("conda"),
                        module,
                        "interval=120")))
                .containsSubsequence("4 added", "No changes", "3 changed", "No changes", "4 destroyed");
    }

    @Test
    @Tag("tools")
    void aResourceFileIsAppliedChangedAndExported(@TempDir Path folder) throws IOException {
        Path example = Tools.EXAMPLES.resolve("firehose/resources.yaml");
        assertThat(operator.run("apply " + example))
                .contains("store schema web.visits", "create delivery stream audit", "subscribe audit");
        assertThat(operator.run("apply " + example)).contains("nothing to change");
        Path changed = Files.writeString(
                folder.resolve("changed.yaml"),
                Files.readString(example)
                        .replace("page string", "page string, added int")
                        .replace("intervalSeconds: 5", "intervalSeconds: 1"));
        assertThat(operator.run("apply " + changed)).contains("store schema web.visits", "visits: intervalSeconds");

        operator.run("stream put visits {\"page\":\"cart\",\"added\":7,\"time\":\"2027-03-04T05:06:07Z\"}");
        eventually().until(() -> !files("lake/visits").files().isEmpty());
        assertThat(duckDb("select page, added, day from '" + BUCKETS + "/lake/visits/**/*.parquet'"))
                .isEqualTo("cart 7 2027-03-04");

        // The delivery streams of other tests may have settings that no file can hold.
        var export = operator.execute("export");
        assertThat(export.err()).doesNotContain(" visits:", " audit:");
        assertThat(export.exitCode()).isEqualTo(export.err().contains("left out") ? 4 : 0);
        Path exported = Files.writeString(folder.resolve("exported.yaml"), export.out());
        assertThat(operator.run("apply " + exported)).contains("nothing to change");
        List.of("visits", "audit").forEach(client.firehose()::delete);
        operator.run("apply " + exported);
        assertThat(operator.run("apply " + changed)).contains("nothing to change");
    }

    @Test
    @Tag("tools")
    void anEndpointGetsABatchUnderOneIdUntilItConfirmsThatId() throws IOException {
        AtomicInteger calls = new AtomicInteger();
        try (TestHandler handler = TestHandler.started(request -> switch (calls.incrementAndGet()) {
            case 1 -> new TestHandler.Response(500, request.body());
            case 2 -> TestHandler.Response.OK;
            case 3 -> new TestHandler.Response(200, request.body());
            default -> new TestHandler.Response(413, "");
        })) {
            operator.run("firehose create posted --bucket http --access-key secret --url " + handler.url());
            operator.run("firehose set posted --interval 0");
            operator.run("firehose put posted one two");
            eventually().until(() -> calls.get() == 3);
            assertThat(handler.requests().stream()
                            .map(request -> request.headers().getFirst("X-Amz-Firehose-Request-Id"))
                            .distinct())
                    .hasSize(1);
            assertThat(handler.requests().get(2).body()).contains("[{\"data\":\"b25l\"},{\"data\":\"dHdv\"}]");
            assertThat(handler.requests().get(2).headers().getFirst("X-Amz-Firehose-Access-Key"))
                    .isEqualTo("secret");
            assertThat(client.firehose().describe("posted").toString()).doesNotContain("access_key");

            operator.run("firehose put posted big");
            eventually()
                    .untilAsserted(() -> assertThat(files("http/posted-errors").lines())
                            .singleElement()
                            .asString()
                            .contains("answered 413", "Ymln"));
        }
        operator.run("firehose set posted --retry 2");
        operator.run("firehose put posted late");
        eventually()
                .untilAsserted(() -> assertThat(files("http/posted-errors").lines())
                        .hasSize(2)
                        .anyMatch(line -> line.contains("bGF0ZQ==")));
    }

    @Test
    @Tag("tools")
    void aCorrectedUrlGetsTheOpenBatchAndItsBackupStaysInOneObject() throws IOException {
        try (TestHandler wrong = TestHandler.started(request -> new TestHandler.Response(500, ""));
                TestHandler right = TestHandler.started(request -> new TestHandler.Response(200, request.body()))) {
            openBatch("copied", "copies", "AllData", wrong);

            operator.run("firehose set copied --url " + right.url());
            eventually().until(() -> !right.requests().isEmpty());

            assertThat(files("copies").lines()).containsExactly("one");
            operator.run("firehose delete copied");
        }
    }

    @Test
    @Tag("tools")
    void theOpenBatchOfARemovedEndpointStaysInItsBackup() throws IOException {
        removeEndpointDuringBatch("removed", "AllData");

        assertThat(files("removed").lines()).containsExactly("one");
    }

    /** The endpoint's bucket has no format, so the batch would not fit among the objects of the new destination. */
    @Test
    @Tag("tools")
    void theOpenBatchOfARemovedEndpointWithoutBackupGoesUnderTheErrorPrefix() throws IOException {
        removeEndpointDuringBatch("dropped", "FailedDataOnly");

        assertThat(files("dropped").lines()).singleElement().asString().contains("the endpoint was removed", "b25l");
    }

    @Test
    @Tag("tools")
    void anOpenBatchKeepsItsBackupModeWhenTheEndpointChanges() throws IOException {
        try (TestHandler first = TestHandler.started(request -> new TestHandler.Response(500, ""));
                TestHandler second = TestHandler.started(request -> new TestHandler.Response(500, ""))) {
            openBatch("switched", "switched", "FailedDataOnly", first);
            var withBackup = DestinationSettings.defaults("switched", true)
                    .set("bucket", "switched")
                    .set("url", String.valueOf(second.url()))
                    .build()
                    .toBuilder();
            withBackup.getHttpEndpointDestinationDescriptionBuilder().setS3BackupMode("AllData");

            client.firehose().replace(client.firehose().describe("switched"), withBackup.build());
            eventually().until(() -> !second.requests().isEmpty());
            removeEndpoint("switched");
        }

        assertThat(files("switched").lines()).singleElement().asString().contains("the endpoint was removed");
    }

    private void removeEndpointDuringBatch(String name, String backupMode) throws IOException {
        try (TestHandler failing = TestHandler.started(request -> new TestHandler.Response(500, ""))) {
            openBatch(name, name, backupMode, failing);
            removeEndpoint(name);
        }
    }

    /** Replaces the endpoint by its bucket, waits for the open batch, and deletes the delivery stream. */
    private void removeEndpoint(String name) {
        DestinationSettings bucket =
                DestinationSettings.defaults(name, false).set("bucket", name).set("intervalSeconds", "0");
        client.firehose().replace(client.firehose().describe(name), bucket.build());
        eventually()
                .until(() -> client.consumerGroups()
                                .describe("firehose:" + name, "pipe:firehose:" + name)
                                .lagRecords()
                        == 0);
        operator.run("firehose delete " + name);
    }

    /** Returns when the endpoint has refused the record "one". */
    private void openBatch(String name, String bucket, String backupMode, TestHandler failing) {
        var creation = DestinationSettings.defaults(name, true)
                .set("bucket", bucket)
                .set("url", String.valueOf(failing.url()))
                .set("intervalSeconds", "0")
                .creation(name, "");
        creation.getHttpEndpointDestinationConfigurationBuilder().setS3BackupMode(backupMode);
        client.firehose().create(creation.build());
        operator.run("firehose put " + name + " one");
        eventually().until(() -> !failing.requests().isEmpty());
    }
}
