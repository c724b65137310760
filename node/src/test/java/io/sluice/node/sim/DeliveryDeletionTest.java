package io.sluice.node.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.sluice.api.v1.BucketDestination;
import io.sluice.api.v1.ChannelServiceGrpc;
import io.sluice.api.v1.ConsumerGroupServiceGrpc;
import io.sluice.api.v1.CreateChannelRequest;
import io.sluice.api.v1.CreateDeliveryStreamRequest;
import io.sluice.api.v1.CreatePipeRequest;
import io.sluice.api.v1.DecreaseStreamRetentionPeriodRequest;
import io.sluice.api.v1.DeleteChannelRequest;
import io.sluice.api.v1.DeleteDeliveryStreamRequest;
import io.sluice.api.v1.DeleteStreamRequest;
import io.sluice.api.v1.FirehoseServiceGrpc;
import io.sluice.api.v1.IncreaseStreamRetentionPeriodRequest;
import io.sluice.api.v1.PutRecordBatchRequest;
import io.sluice.api.v1.SetDeliveryStreamPausedRequest;
import io.sluice.api.v1.SetPipePausedRequest;
import io.sluice.api.v1.StreamServiceGrpc;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.call.Failures;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.Command;
import io.sluice.node.command.StreamCommand;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** No deletion takes records with it that have not reached their file, unless it is forced. */
final class DeliveryDeletionTest {
    private static final List<String> RECORDS =
            IntStream.range(0, 100).mapToObj(number -> "record " + number).toList();

    private final PipeCluster cluster = new PipeCluster(1);
    private String channelArn = "";

    enum Deleted {
        STREAM,
        DELIVERY_STREAM,
        DIRECT_PUTS,
        CHANNEL
    }

    @BeforeEach
    void createStream() {
        cluster.createStream("s");
    }

    @ParameterizedTest
    @CsvSource({
        "STREAM, false, 16",
        "STREAM, true, 16",
        "STREAM, false, 15",
        "DELIVERY_STREAM, false, 16",
        "DIRECT_PUTS, false, 16",
        "DIRECT_PUTS, true, 16",
        "CHANNEL, false, 16"
    })
    void aDeletionFirstWritesWhatWaitsForItsInterval(Deleted what, boolean forced, int format) {
        cluster.router.format = format;
        createWithRecords(what);

        delete(what, forced);

        assertThat(lines()).containsExactlyInAnyOrderElementsOf(RECORDS);
        cluster.pass(5_000);
        assertThat(cluster.pipes()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aDeletionIsRefusedUntilTheBucketIsBack(Deleted what) {
        cluster.refusedKeys = key -> true;
        createWithRecords(what);

        assertRefused(() -> delete(what, false), "has not delivered 100 records", "cannot write to the bucket");
        cluster.refusedKeys = key -> false;
        cluster.pass(40_000);
        delete(what, false);

        assertThat(lines()).containsExactlyInAnyOrderElementsOf(RECORDS);
    }

    @ParameterizedTest
    @EnumSource(names = "CHANNEL", mode = EnumSource.Mode.EXCLUDE)
    void aForcedDeletionGivesUpWhatCannotBeWritten(Deleted what) {
        cluster.refusedKeys = key -> true;
        createWithRecords(what);

        delete(what, true);

        cluster.pass(5_000);
        assertThat(cluster.pipes()).isEmpty();
    }

    @Test
    void aPausedDeliveryStaysPausedAndKeepsItsRecords() {
        createWithRecords(Deleted.DIRECT_PUTS);
        cluster.call(
                FirehoseServiceGrpc.getSetDeliveryStreamPausedMethod(),
                SetDeliveryStreamPausedRequest.newBuilder()
                        .setDeliveryStreamName("files")
                        .setPaused(true)
                        .build());

        assertRefused(() -> delete(Deleted.DIRECT_PUTS, false), "it is paused");

        assertThat(lines()).isEmpty();
    }

    @Test
    void whileNoNodeDeliversTheCallerIsToldToTryAgain() {
        createWithRecords(Deleted.STREAM);
        cluster.beforeStep = cluster::kill;

        assertThatThrownBy(() -> delete(Deleted.STREAM, false))
                .satisfies(
                        thrown -> assertThat(Failures.error(thrown).shape()).isEqualTo(ErrorShape.SERVICE_UNAVAILABLE));
        cluster.beforeStep = node -> {};
        cluster.pass(20_000);
        delete(Deleted.STREAM, false);

        assertThat(lines()).containsExactlyInAnyOrderElementsOf(RECORDS);
    }

    @Test
    void afterARefusedDeletionBatchesWaitForTheirIntervalAgain() {
        cluster.refusedKeys = key -> true;
        createWithRecords(Deleted.STREAM);
        assertRefused(() -> delete(Deleted.STREAM, false), "firehose:files");
        cluster.refusedKeys = key -> false;
        cluster.pass(40_000);

        cluster.put("s", List.of("record late"));
        cluster.pass(60_000);

        assertThat(lines()).containsExactlyInAnyOrderElementsOf(RECORDS);
    }

    @Test
    void aStreamKeepsWhatAPausedPipeHasNotBroughtToItsQueue() {
        cluster.createQueue("q", 0);
        CreatePipeRequest.Builder request = PipeCluster.ofStream("s");
        request.getPipeBuilder().setPipeName("p").setQueueName("q");
        cluster.call(ConsumerGroupServiceGrpc.getCreatePipeMethod(), request.build());
        cluster.call(
                ConsumerGroupServiceGrpc.getSetPipePausedMethod(),
                SetPipePausedRequest.newBuilder()
                        .setStreamName("s")
                        .setPipeName("p")
                        .setPaused(true)
                        .build());
        cluster.pass(3_000);
        cluster.put("s", RECORDS);

        assertRefused(() -> delete(Deleted.STREAM, false), "has not delivered 100 records", "it is paused");
        delete(Deleted.STREAM, true);
    }

    @ParameterizedTest
    @EnumSource(names = {"STREAM", "DIRECT_PUTS"})
    void noPutIsAcknowledgedBetweenTheLastCheckAndTheDeletion(Deleted what) {
        createWithRecords(what);
        before(
                command -> command instanceof CatalogCommand.Retire retire
                        && retire.resource().value() != 0,
                () -> assertThatThrownBy(() -> put(what, List.of("record late")))
                        .hasMessageContaining("being deleted"));

        delete(what, false);

        assertThat(lines()).containsExactlyInAnyOrderElementsOf(RECORDS);
    }

    @Test
    void aPutThatComesJustBeforeTheSealIsDelivered() {
        createWithRecords(Deleted.STREAM);
        before(StreamCommand.Seal.class::isInstance, () -> put(Deleted.STREAM, List.of("record late")));

        delete(Deleted.STREAM, false);

        assertThat(lines()).contains("record late").hasSize(RECORDS.size() + 1);
    }

    @Test
    void aRetentionIsNotShortenedBelowTheAgeOfAWaitingRecord() {
        cluster.call(
                StreamServiceGrpc.getIncreaseStreamRetentionPeriodMethod(),
                IncreaseStreamRetentionPeriodRequest.newBuilder()
                        .setStreamName("s")
                        .setRetentionPeriodHours(72)
                        .build());
        cluster.refusedKeys = key -> true;
        createWithRecords(Deleted.STREAM);
        cluster.jump(Duration.ofHours(25));
        cluster.pass(20_000);

        shortenRetention(48);
        assertRefused(() -> shortenRetention(24), "older than 24 hours");
        cluster.refusedKeys = key -> false;
        cluster.pass(40_000);
        shortenRetention(24);

        assertThat(lines()).containsExactlyInAnyOrderElementsOf(RECORDS);
    }

    private static void assertRefused(ThrowingCallable call, String... texts) {
        assertThatThrownBy(call)
                .hasMessageContainingAll(texts)
                .satisfies(thrown -> assertThat(Failures.error(thrown).shape()).isEqualTo(ErrorShape.RESOURCE_IN_USE));
    }

    private void shortenRetention(int hours) {
        cluster.call(
                StreamServiceGrpc.getDecreaseStreamRetentionPeriodMethod(),
                DecreaseStreamRetentionPeriodRequest.newBuilder()
                        .setStreamName("s")
                        .setRetentionPeriodHours(hours)
                        .build());
    }

    /** The intervals are those of AWS, five minutes. */
    private void createWithRecords(Deleted what) {
        switch (what) {
            case STREAM, DELIVERY_STREAM -> create(PipeSimulation.deliveryStream("files", PipeSimulation.STREAM_ARN));
            case DIRECT_PUTS -> create(CreateDeliveryStreamRequest.newBuilder().setDeliveryStreamName("files"));
            case CHANNEL -> createChannel();
        }
        put(what, RECORDS);
    }

    private void before(Predicate<Command> chosen, Runnable step) {
        cluster.mistake = command -> {
            if (chosen.test(command)) {
                cluster.mistake = same -> same;
                step.run();
            }
            return command;
        };
    }

    private void put(Deleted what, List<String> records) {
        if (what == Deleted.DIRECT_PUTS) {
            PutRecordBatchRequest.Builder put =
                    PutRecordBatchRequest.newBuilder().setDeliveryStreamName("files");
            records.forEach(text -> put.addRecordsBuilder().setData(ByteString.copyFromUtf8(text + "\n")));
            cluster.call(FirehoseServiceGrpc.getPutRecordBatchMethod(), put.build());
        } else {
            cluster.put("s", records);
        }
    }

    private void create(CreateDeliveryStreamRequest.Builder request) {
        request.setExtendedS3DestinationConfiguration(BucketDestination.newBuilder()
                .setBucketArn("arn:aws:s3:::lake")
                .setRoleArn("arn:aws:iam::000000000000:role/r"));
        cluster.call(FirehoseServiceGrpc.getCreateDeliveryStreamMethod(), request.build());
    }

    private void createChannel() {
        CreateChannelRequest.Builder request = CreateChannelRequest.newBuilder()
                .setChannelName("files")
                .setServiceExecutionRoleArn("arn:aws:iam::000000000000:role/r");
        request.addStreamConfigurationListBuilder()
                .setStreamArn(PipeSimulation.STREAM_ARN)
                .getRecordConfigurationBuilder()
                .setRecordFormatType("STRING");
        request.getS3DestinationConfigurationBuilder()
                .getStorageConfigurationBuilder()
                .setBucketArn("arn:aws:s3:::lake")
                .setExpectedBucketOwner("000000000000")
                .setCompressionType("NONE");
        channelArn = cluster.call(ChannelServiceGrpc.getCreateChannelMethod(), request.build())
                .getChannelDescription()
                .getChannelArn();
    }

    private void delete(Deleted what, boolean forced) {
        switch (what) {
            case STREAM ->
                cluster.call(
                        StreamServiceGrpc.getDeleteStreamMethod(),
                        DeleteStreamRequest.newBuilder()
                                .setStreamName("s")
                                .setEnforceConsumerDeletion(forced)
                                .build());
            case DELIVERY_STREAM, DIRECT_PUTS ->
                cluster.call(
                        FirehoseServiceGrpc.getDeleteDeliveryStreamMethod(),
                        DeleteDeliveryStreamRequest.newBuilder()
                                .setDeliveryStreamName("files")
                                .setAllowForceDelete(forced)
                                .build());
            case CHANNEL ->
                cluster.call(
                        ChannelServiceGrpc.getDeleteChannelMethod(),
                        DeleteChannelRequest.newBuilder()
                                .setChannelArn(channelArn)
                                .build());
        }
    }

    private List<String> lines() {
        return cluster.objects.values().stream().flatMap(String::lines).toList();
    }
}
