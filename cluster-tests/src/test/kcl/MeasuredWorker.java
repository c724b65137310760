import java.util.List;
import software.amazon.kinesis.worker.metric.OperatingRange;
import software.amazon.kinesis.worker.metric.impl.linux.LinuxCpuWorkerMetric;

/** SchedulerWorker for the KCL 3. It names its metric, because otherwise the library asks EC2's metadata service. */
public final class MeasuredWorker {
    public static void main(String[] arguments) {
        var processors = new LinuxCpuWorkerMetric(
                OperatingRange.builder().maxUtilization(100).build());
        SchedulerWorker.run(
                arguments,
                leases -> leases.dynamoDbLockBasedLeaderLeaseDurationInMillis(15_000)
                        .dynamoDbLockBasedLeaderHeartbeatPeriodInMillis(3_000)
                        .workerUtilizationAwareAssignmentConfig()
                        .workerMetricList(List.of(processors)));
    }
}
