import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.cloudwatch.CloudWatchAsyncClient;
import software.amazon.awssdk.services.dynamodb.DynamoDbAsyncClient;
import software.amazon.awssdk.services.kinesis.KinesisAsyncClient;
import software.amazon.kinesis.common.ConfigsBuilder;
import software.amazon.kinesis.common.InitialPositionInStream;
import software.amazon.kinesis.common.InitialPositionInStreamExtended;
import software.amazon.kinesis.common.KinesisClientUtil;
import software.amazon.kinesis.coordinator.Scheduler;
import software.amazon.kinesis.exceptions.KinesisClientLibException;
import software.amazon.kinesis.leases.LeaseManagementConfig;
import software.amazon.kinesis.lifecycle.events.InitializationInput;
import software.amazon.kinesis.lifecycle.events.LeaseLostInput;
import software.amazon.kinesis.lifecycle.events.ProcessRecordsInput;
import software.amazon.kinesis.lifecycle.events.ShardEndedInput;
import software.amazon.kinesis.lifecycle.events.ShutdownRequestedInput;
import software.amazon.kinesis.metrics.MetricsLevel;
import software.amazon.kinesis.processor.RecordProcessorCheckpointer;
import software.amazon.kinesis.processor.ShardRecordProcessor;
import software.amazon.kinesis.processor.SingleStreamTracker;
import software.amazon.kinesis.retrieval.polling.PollingConfig;

/**
 * Prints records and checkpoints with the KCL 2: SchedulerWorker ENDPOINT STREAM APPLICATION WORKER
 * polling|fan-out.
 */
public final class SchedulerWorker implements ShardRecordProcessor {
    public static void main(String[] arguments) {
        run(arguments, leases -> {});
    }

    static void run(String[] arguments, Consumer<LeaseManagementConfig> adjust) {
        URI endpoint = URI.create(arguments[0]);
        var kinesis = client(KinesisClientUtil.adjustKinesisClientBuilder(KinesisAsyncClient.builder()), endpoint);
        var oldest = InitialPositionInStreamExtended.newInitialPosition(InitialPositionInStream.TRIM_HORIZON);
        var configs = new ConfigsBuilder(
                new SingleStreamTracker(arguments[1], oldest),
                arguments[2],
                kinesis,
                client(DynamoDbAsyncClient.builder(), endpoint),
                client(CloudWatchAsyncClient.builder(), endpoint),
                arguments[3],
                SchedulerWorker::new);
        var leases = configs.leaseManagementConfig().failoverTimeMillis(3_000);
        adjust.accept(leases);
        var retrieval = configs.retrievalConfig();
        if (arguments[4].equals("polling")) {
            retrieval.retrievalSpecificConfig(new PollingConfig(arguments[1], kinesis));
        }
        new Scheduler(
                        configs.checkpointConfig(),
                        configs.coordinatorConfig().parentShardPollIntervalMillis(1_000),
                        leases,
                        configs.lifecycleConfig(),
                        configs.metricsConfig().metricsLevel(MetricsLevel.NONE),
                        configs.processorConfig(),
                        retrieval)
                .run();
    }

    private static <B extends AwsClientBuilder<B, C>, C> C client(B builder, URI endpoint) {
        return builder.endpointOverride(endpoint).region(Region.US_EAST_1).build();
    }

    @Override
    public void initialize(InitializationInput input) {}

    @Override
    public void processRecords(ProcessRecordsInput input) {
        // First, so that the test misses the records if checkpoints fail.
        checkpoint(input.checkpointer());
        input.records()
                .forEach(record -> System.out.printf(
                        "{\"key\":\"%s\",\"data\":\"%s\"}%n",
                        record.partitionKey(), StandardCharsets.UTF_8.decode(record.data())));
    }

    @Override
    public void leaseLost(LeaseLostInput input) {}

    @Override
    public void shardEnded(ShardEndedInput input) {
        checkpoint(input.checkpointer());
    }

    @Override
    public void shutdownRequested(ShutdownRequestedInput input) {
        checkpoint(input.checkpointer());
    }

    private static void checkpoint(RecordProcessorCheckpointer checkpointer) {
        try {
            checkpointer.checkpoint();
        } catch (KinesisClientLibException e) {
            throw new IllegalStateException(e);
        }
    }
}
