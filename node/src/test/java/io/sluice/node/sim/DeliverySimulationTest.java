package io.sluice.node.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Maps;
import com.google.protobuf.ByteString;
import io.sluice.api.v1.BucketDestination;
import io.sluice.api.v1.CreateDeliveryStreamRequest;
import io.sluice.api.v1.CreateStreamQueueRequest;
import io.sluice.api.v1.FirehoseServiceGrpc;
import io.sluice.api.v1.FormatConversion;
import io.sluice.api.v1.IncreaseStreamRetentionPeriodRequest;
import io.sluice.api.v1.PutDeliveryRecordRequest;
import io.sluice.api.v1.SetDeliveryStreamPausedRequest;
import io.sluice.api.v1.StreamQueueServiceGrpc;
import io.sluice.api.v1.StreamServiceGrpc;
import io.sluice.node.command.Command;
import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.model.Format;
import io.sluice.node.model.stream.BatchPlan;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Deliveries through an upgrade, and records that expire before they are delivered. */
final class DeliverySimulationTest {
    private static final String BY_YEAR = "{k: .day | strftime(\"%Y\")}";
    private static final Duration OVER_A_DAY = Duration.ofHours(25);

    private final PipeCluster cluster = new PipeCluster(1);

    @BeforeEach
    void createStream() {
        cluster.createStream("s");
    }

    @Test
    void aPlanThatIsOpenDuringAnUpgradeIsFinishedUnderItsOldRules() {
        upgradeWithOpenPlans();

        assertThat(lines("data/1970/")).containsExactlyInAnyOrderElementsOf(days(0, 50, "20270131"));
        assertThat(lines("data/2027/")).containsExactlyInAnyOrderElementsOf(days(100, 150, "20270131"));
        assertThat(lines("data/")).hasSize(150).doesNotHaveDuplicates();
    }

    @Test
    void finishingItUnderTheNewRulesWouldBeNoticed() {
        cluster.mistake = command -> command instanceof ConsumerCommand.PlanBatch given ? withNewRules(given) : command;

        upgradeWithOpenPlans();

        assertThat(lines("data/")).hasSizeGreaterThan(150);
    }

    private static Command withNewRules(ConsumerCommand.PlanBatch given) {
        BatchPlan plan = given.plan();
        return new ConsumerCommand.PlanBatch(
                given.stream(),
                given.group(),
                given.member(),
                given.fencingNumber(),
                given.shard(),
                new BatchPlan(
                        plan.first(),
                        plan.end(),
                        plan.bytes(),
                        plan.oldestMillis(),
                        plan.version(),
                        plan.id(),
                        Format.EXACT_VALUES));
    }

    /** Each shard has written the folder 1970, and not yet the folder 2030. */
    private void upgradeWithOpenPlans() {
        cluster.router.format = Format.EXACT_VALUES - 1;
        createPartitioned(BY_YEAR);
        cluster.refusedKeys = key -> key.startsWith("data/2030/");
        cluster.put(
                "s",
                Stream.concat(days(0, 50, "20270131").stream(), days(50, 100, "2030-01-01").stream())
                        .toList());
        cluster.pass(15_000);
        assertThat(lines("data/")).hasSize(50);

        cluster.router.format = Format.NEWEST;
        killAll();
        cluster.refusedKeys = key -> false;
        cluster.put("s", days(100, 150, "20270131"));
        cluster.pass(45_000);
    }

    @Test
    void theFirstBatchAfterTheUpgradeIsExact() {
        cluster.router.format = Format.EXACT_VALUES - 1;

        createPartitioned(BY_YEAR);
        cluster.pass(10_000);

        cluster.router.format = Format.NEWEST;
        cluster.put("s", days(0, 20, "20270131"));
        cluster.pass(10_000);

        assertThat(lines("data/2027/")).hasSize(20);
    }

    @Test
    void theUnitSecondsWaitsForTheUpgrade() {
        var request = CreateDeliveryStreamRequest.newBuilder().setDeliveryStreamName("direct");
        var conversion = FormatConversion.newBuilder();
        conversion.getSchemaConfigurationBuilder().setColumns("v timestamp");
        conversion
                .getInputFormatConfigurationBuilder()
                .getDeserializerBuilder()
                .getHiveJsonSerDeBuilder()
                .addTimestampFormats("seconds");
        cluster.router.format = Format.LOWEST_SERVED;

        assertThatThrownBy(() -> create(request, bucket -> bucket.setDataFormatConversionConfiguration(conversion)))
                .hasMessageContaining("needs format 16");
        cluster.router.format = Format.NEWEST;
        create(request, bucket -> bucket.setDataFormatConversionConfiguration(conversion));
    }

    @Test
    void eachKindOfPipeCountsWhatExpiresWhileTheClusterIsDownAndOnlyOnce() {
        createPartitioned(BY_YEAR);
        CreateStreamQueueRequest.Builder queue =
                CreateStreamQueueRequest.newBuilder().setQueueName("work");
        queue.addStreamConfigurationListBuilder().setStreamArn(PipeSimulation.STREAM_ARN);
        cluster.call(StreamQueueServiceGrpc.getCreateQueueMethod(), queue.build());
        cluster.createPipe(PipeCluster.ofStream("s"), "handler", handler -> handler);
        cluster.put("s", days(0, 40, "2027-01-31"));
        cluster.pass(10_000);
        cluster.handler("handler").outage = SimulatedHandler.Outage.REFUSES_CONNECTIONS;
        cluster.call(
                FirehoseServiceGrpc.getSetDeliveryStreamPausedMethod(),
                SetDeliveryStreamPausedRequest.newBuilder()
                        .setDeliveryStreamName("files")
                        .setPaused(true)
                        .build());
        cluster.pass(3_000);
        cluster.put("s", days(40, 340, "2027-01-31"));
        cluster.pass(10_000);
        assertThat(cluster.references()).hasSize(340);

        IntStream.range(0, 3).forEach(cluster::kill);
        cluster.jump(OVER_A_DAY);
        cluster.pass(40_000);

        assertThat(cluster.references()).isEmpty();
        assertThat(Stream.of("firehose:files", "handler", "queue:work").map(cluster::expiredRecords))
                .containsExactly(300.0, 300.0, 340.0);
        killAll();
        assertThat(Stream.of("firehose:files", "handler", "queue:work").map(cluster::expiredRecords))
                .containsOnly(0.0);
    }

    @Test
    void aPlanSkipsNoRecordThatOnlySeemsToBeGone() {
        createPartitioned(BY_YEAR);
        cluster.refusedKeys = key -> true;
        cluster.put("s", days(0, 40, "2027-01-31"));
        cluster.pass(10_000);

        hideRecords(true);
        cluster.refusedKeys = key -> false;
        cluster.pass(40_000);
        assertThat(lines("")).isEmpty();
        hideRecords(false);
        cluster.pass(40_000);

        assertThat(lines("data/2027/")).hasSize(40);
        assertThat(cluster.expiredRecords("firehose:files")).isZero();
    }

    @Test
    void aReferenceStaysUntilTheLeaderSaysThatItsRecordHasExpired() {
        var queue = CreateStreamQueueRequest.newBuilder().setQueueName("work");
        queue.addStreamConfigurationListBuilder().setStreamArn(PipeSimulation.STREAM_ARN);
        cluster.call(StreamQueueServiceGrpc.getCreateQueueMethod(), queue.build());
        cluster.put("s", days(0, 40, "2027-01-31"));
        cluster.pass(10_000);

        cluster.router.failingQueries = query -> query instanceof StreamQuery.Lag;
        cluster.jump(OVER_A_DAY);
        cluster.pass(70_000);
        assertThat(cluster.references()).hasSize(40);
        cluster.router.failingQueries = query -> false;
        cluster.pass(70_000);

        assertThat(cluster.references()).isEmpty();
    }

    /** The nodes' replicas seem to be empty, and no leader answers a read. */
    private void hideRecords(boolean hidden) {
        cluster.router.failingQueries = query -> hidden && query instanceof StreamQuery.Read;
        cluster.router.localReplies = reply -> hidden && reply instanceof StreamReply.Batches read
                ? new StreamReply.Batches(List.of(), 1, read.nowMillis(), false)
                : reply;
    }

    @Test
    void directPutsOutlastAnOutageOnceTheirRetentionIsRaised() {
        create(CreateDeliveryStreamRequest.newBuilder().setDeliveryStreamName("direct"), bucket -> bucket);
        cluster.refusedKeys = key -> true;
        var put = PutDeliveryRecordRequest.newBuilder().setDeliveryStreamName("direct");
        put.getRecordBuilder().setData(ByteString.copyFromUtf8("kept"));
        cluster.call(FirehoseServiceGrpc.getPutRecordMethod(), put.build());

        cluster.call(
                StreamServiceGrpc.getIncreaseStreamRetentionPeriodMethod(),
                IncreaseStreamRetentionPeriodRequest.newBuilder()
                        .setStreamName("firehose:direct")
                        .setRetentionPeriodHours(48)
                        .build());
        cluster.jump(OVER_A_DAY);
        cluster.pass(20_000);
        cluster.refusedKeys = key -> false;
        cluster.pass(40_000);

        assertThat(lines("")).containsExactly("kept");
        assertThat(cluster.expiredRecords("firehose:direct")).isZero();
    }

    private void killAll() {
        IntStream.range(0, 3).forEach(cluster::kill);
        cluster.pass(20_000);
    }

    private void createPartitioned(String query) {
        create(PipeSimulation.deliveryStream("files", PipeSimulation.STREAM_ARN), bucket -> {
            bucket.getDynamicPartitioningConfigurationBuilder().setEnabled(true);
            bucket.getProcessingConfigurationBuilder()
                    .setEnabled(true)
                    .addProcessorsBuilder()
                    .setType("MetadataExtraction")
                    .addParametersBuilder()
                    .setParameterName("MetadataExtractionQuery")
                    .setParameterValue(query);
            return bucket.setPrefix("data/!{partitionKeyFromQuery:k}/").setErrorOutputPrefix("errors/");
        });
    }

    private void create(
            CreateDeliveryStreamRequest.Builder request, UnaryOperator<BucketDestination.Builder> settings) {
        settings.apply(request.getExtendedS3DestinationConfigurationBuilder())
                .setBucketArn("arn:aws:s3:::lake")
                .setRoleArn("arn:aws:iam::000000000000:role/r")
                .getBufferingHintsBuilder()
                .setSizeInMBs(1)
                .setIntervalInSeconds(1);
        cluster.call(FirehoseServiceGrpc.getCreateDeliveryStreamMethod(), request.build());
    }

    private static List<String> days(int from, int to, String day) {
        return IntStream.range(from, to)
                .mapToObj(number -> "{\"day\": \"" + day + "\", \"n\": " + number + "}")
                .toList();
    }

    private List<String> lines(String prefix) {
        return Maps.filterKeys(cluster.objects, key -> key.startsWith(prefix)).values().stream()
                .flatMap(String::lines)
                .toList();
    }
}
