import com.amazonaws.auth.EnvironmentVariableCredentialsProvider;
import com.amazonaws.services.kinesis.clientlibrary.exceptions.KinesisClientLibException;
import com.amazonaws.services.kinesis.clientlibrary.interfaces.IRecordProcessorCheckpointer;
import com.amazonaws.services.kinesis.clientlibrary.interfaces.v2.IRecordProcessor;
import com.amazonaws.services.kinesis.clientlibrary.interfaces.v2.IRecordProcessorFactory;
import com.amazonaws.services.kinesis.clientlibrary.lib.worker.InitialPositionInStream;
import com.amazonaws.services.kinesis.clientlibrary.lib.worker.KinesisClientLibConfiguration;
import com.amazonaws.services.kinesis.clientlibrary.lib.worker.ShutdownReason;
import com.amazonaws.services.kinesis.clientlibrary.lib.worker.Worker;
import com.amazonaws.services.kinesis.clientlibrary.types.InitializationInput;
import com.amazonaws.services.kinesis.clientlibrary.types.ProcessRecordsInput;
import com.amazonaws.services.kinesis.clientlibrary.types.ShutdownInput;
import com.amazonaws.services.kinesis.metrics.interfaces.MetricsLevel;
import java.nio.charset.StandardCharsets;

/** Prints records and checkpoints with the KCL 1: LegacyWorker ENDPOINT STREAM APPLICATION WORKER. */
public final class LegacyWorker implements IRecordProcessor {
    public static void main(String[] arguments) {
        var config = new KinesisClientLibConfiguration(
                        arguments[2], arguments[1], new EnvironmentVariableCredentialsProvider(), arguments[3])
                .withKinesisEndpoint(arguments[0])
                .withDynamoDBEndpoint(arguments[0])
                .withMetricsLevel(MetricsLevel.NONE)
                .withInitialPositionInStream(InitialPositionInStream.TRIM_HORIZON)
                .withParentShardPollIntervalMillis(1_000)
                .withFailoverTimeMillis(3_000);
        IRecordProcessorFactory processors = LegacyWorker::new;
        new Worker.Builder()
                .config(config)
                .recordProcessorFactory(processors)
                .build()
                .run();
    }

    @Override
    public void initialize(InitializationInput input) {}

    @Override
    public void processRecords(ProcessRecordsInput input) {
        // First, so that the test misses the records if checkpoints fail.
        checkpoint(input.getCheckpointer());
        input.getRecords()
                .forEach(record -> System.out.printf(
                        "{\"key\":\"%s\",\"data\":\"%s\"}%n",
                        record.getPartitionKey(), StandardCharsets.UTF_8.decode(record.getData())));
    }

    @Override
    public void shutdown(ShutdownInput input) {
        if (input.getShutdownReason() == ShutdownReason.TERMINATE) {
            checkpoint(input.getCheckpointer());
        }
    }

    private static void checkpoint(IRecordProcessorCheckpointer checkpointer) {
        try {
            checkpointer.checkpoint();
        } catch (KinesisClientLibException e) {
            throw new IllegalStateException(e);
        }
    }
}
