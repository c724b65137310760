package io.sluice.client.cli.apply;

import io.grpc.MethodDescriptor;
import io.sluice.api.v1.DescribeStreamSummaryRequest;
import io.sluice.api.v1.GetDataProtectionPolicyRequest;
import io.sluice.api.v1.GetDeliveryRequest;
import io.sluice.api.v1.GetSMSAttributesRequest;
import io.sluice.api.v1.ItemServiceGrpc;
import io.sluice.api.v1.ListMessageGroupsRequest;
import io.sluice.api.v1.ListPlatformApplicationsRequest;
import io.sluice.api.v1.ListSchedulesRequest;
import io.sluice.api.v1.ListTablesRequest;
import io.sluice.api.v1.QueueServiceGrpc;
import io.sluice.api.v1.StreamDescriptionSummary;
import io.sluice.api.v1.StreamServiceGrpc;
import io.sluice.api.v1.TopicServiceGrpc;
import io.sluice.client.SluiceException;
import io.sluice.client.transport.CallFailure;
import io.sluice.client.transport.CallSpec;
import io.sluice.client.transport.Transport;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Names the settings that resources have, and that a resource file cannot hold. */
final class Omissions {
    private static final Pattern MASK = Pattern.compile(Secrets.MASK, Pattern.LITERAL);

    private final Transport transport;
    private final Duration timeout;
    private final Consumer<String> warnings;
    private final Set<String> variables = new HashSet<>();
    private int count;

    Omissions(Transport transport, Duration timeout, Consumer<String> warnings) {
        this.transport = transport;
        this.timeout = timeout;
        this.warnings = warnings;
    }

    int count() {
        return count;
    }

    void add(String owner, String what) {
        count++;
        warnings.accept("left out of " + owner + ": " + what);
    }

    /** Quotas belong to the cluster, so the export of an account is whole without them. */
    void ofQuotas(String errorCode) {
        warnings.accept("left out of the cluster: the accounts' quotas (" + errorCode + ")");
    }

    /** A new variable to stand for a secret. That is no omission, because the file cannot be applied without it. */
    String variableFor(String owner) {
        String name = Secrets.EXPORTED + owner.replaceAll("\\W", "_");
        String free = name;
        for (int number = 2; !variables.add(free); number++) {
            free = name + "_" + number;
        }
        return "${" + free + "}";
    }

    /** A listed URL with a new variable for each of its secrets. */
    String withVariables(String url, String owner) {
        return MASK.matcher(url).replaceAll(mask -> Matcher.quoteReplacement(variableFor(owner)));
    }

    void ofQueue(String name) {
        String owner = "queue " + name;
        read(
                owner,
                QueueServiceGrpc.getGetDeliveryMethod(),
                GetDeliveryRequest.newBuilder().setQueueUrl(name).build(),
                delivery -> {
                    addIf(delivery.getPaused(), owner, "its pause");
                    addIf(delivery.getLimits().getSerializedSize() > 0, owner, "its limits of delivery");
                });
        read(
                owner,
                QueueServiceGrpc.getListSchedulesMethod(),
                ListSchedulesRequest.newBuilder()
                        .setQueueUrl(name)
                        .setMaxResults(1)
                        .build(),
                page -> addIf(page.getTotal() > 0, owner, "its schedules"));
        if (name.endsWith(".fifo")) {
            read(
                    owner,
                    QueueServiceGrpc.getListMessageGroupsMethod(),
                    ListMessageGroupsRequest.newBuilder().setQueueUrl(name).build(),
                    page -> addIf(page.getMaxReceiveCount() > 0, owner, "its policy for message groups"));
        }
    }

    void ofTopic(String name) {
        String owner = "topic " + name;
        read(
                owner,
                TopicServiceGrpc.getGetDataProtectionPolicyMethod(),
                GetDataProtectionPolicyRequest.newBuilder().setResourceArn(name).build(),
                found -> addIf(!found.getDataProtectionPolicy().isEmpty(), owner, "its data protection policy"));
    }

    void ofStream(String name) {
        String owner = "stream " + name;
        read(
                owner,
                StreamServiceGrpc.getDescribeStreamSummaryMethod(),
                DescribeStreamSummaryRequest.newBuilder().setStreamName(name).build(),
                found -> ofStream(owner, found.getStreamDescriptionSummary()));
    }

    private void ofStream(String owner, StreamDescriptionSummary stream) {
        addIf(
                stream.getRecordDistributionStrategy().equals("AUTO"),
                owner,
                "its record distribution strategy, so puts will need partition keys");

        addIf(stream.getConsumerCount() > 0, owner, "its registered consumers");
        addIf(stream.getQueueCount() > 0, owner, "its queues");
        addIf(stream.getChannelCount() > 0, owner, "its channels");
        addIf(!stream.getKeyId().isEmpty(), owner, "its encryption settings");
        addIf(
                stream.getEnhancedMonitoringList().stream()
                        .anyMatch(metrics -> metrics.getShardLevelMetricsCount() > 0),
                owner,
                "its enhanced metrics");
    }

    void ofAccount() {
        String owner = "the account";
        read(
                owner,
                ItemServiceGrpc.getListTablesMethod(),
                ListTablesRequest.getDefaultInstance(),
                page -> addIf(page.getTableNames().getNamesCount() > 0, owner, "its item tables"));
        read(
                owner,
                TopicServiceGrpc.getListPlatformApplicationsMethod(),
                ListPlatformApplicationsRequest.getDefaultInstance(),
                page -> addIf(page.getPlatformApplicationsCount() > 0, owner, "its platform applications"));
        read(
                owner,
                TopicServiceGrpc.getGetSMSAttributesMethod(),
                GetSMSAttributesRequest.getDefaultInstance(),
                found -> addIf(
                        !Set.of(Map.entry("MonthlySpendLimit", "1"))
                                .containsAll(found.getAttributesMap().entrySet()),
                        owner,
                        "its SMS attributes"));
    }

    void addIf(boolean present, String owner, String what) {
        if (present) {
            add(owner, what);
        }
    }

    /** The key need not have these permissions. */
    private <Q, R> void read(String owner, MethodDescriptor<Q, R> method, Q request, Consumer<R> inspect) {
        try {
            inspect.accept(transport
                    .call(method, request, CallSpec.prompt("", timeout))
                    .join());
        } catch (CompletionException e) {
            if (!(e.getCause() instanceof CallFailure.Rejected rejected)) {
                throw new SluiceException.Unavailable(owner + ": "
                        + Objects.requireNonNullElse(e.getCause(), e).getMessage());
            }
            add(owner, "whatever " + method.getBareMethodName() + " would show (" + rejected.code() + ")");
        }
    }
}
