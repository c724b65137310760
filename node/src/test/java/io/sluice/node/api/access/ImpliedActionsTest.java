package io.sluice.node.api.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Sets;
import com.google.common.reflect.ClassPath;
import io.grpc.ServiceDescriptor;
import io.sluice.node.edge.wire.shape.Models;
import io.sluice.node.edge.wire.shape.ServiceModel;
import io.sluice.node.model.ResourceKind;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each method that AWS lacks must be known to read or write data, or known not to. */
final class ImpliedActionsTest {
    /** They are authorized as AWS's actions: DeleteMessage, and SendMessage or Publish for each output. */
    private static final Set<String> AS_AWS_ACTIONS = Set.of("DeleteAndSend", "DeleteAndSendBatch");

    private static final Set<String> WITHOUT_DATA = Set.of(
            "ListSchedules",
            "TraceMessage",
            "SetGroupPolicy",
            "ListMessageGroups",
            "ParkMessageGroup",
            "ResumeMessageGroup",
            "SetDelivery",
            "GetDelivery",
            "TestFilterPolicy",
            "UpdateStreamOptions",
            "SpreadStream",
            "ListConsumerGroups",
            "DescribeConsumerGroup",
            "ResetConsumerGroup",
            "DeleteConsumerGroup",
            "ListPipes",
            "DeletePipe",
            "SetPipePaused",
            "ListResources",
            "GetHistory");

    /** They act on the cluster, on delivery streams or on item tables, which have no policies. */
    private static final Set<String> WITHOUT_POLICIES = Set.of(
            "Account",
            "Admin",
            "Backup",
            "Cluster",
            "Definition",
            "Encryption",
            "Firehose",
            "Identity",
            "Item",
            "Placement",
            "Role",
            "Tier");

    private static final Map<String, ResourceKind> KINDS = Map.of(
            "Queue",
            ResourceKind.QUEUE,
            "Overview",
            ResourceKind.QUEUE,
            "Topic",
            ResourceKind.TOPIC,
            "Stream",
            ResourceKind.STREAM,
            "StreamQueue",
            ResourceKind.STREAM,
            "Channel",
            ResourceKind.STREAM,
            "ConsumerGroup",
            ResourceKind.STREAM);

    @Test
    void everyMethodIsClassified() throws IOException, ReflectiveOperationException {
        Map<ResourceKind, ServiceModel> models = Map.of(
                ResourceKind.QUEUE,
                Models.sqs(),
                ResourceKind.TOPIC,
                Models.sns(),
                ResourceKind.STREAM,
                Models.kinesis());
        Set<String> others = new TreeSet<>();
        for (ClassPath.ClassInfo type :
                ClassPath.from(getClass().getClassLoader()).getTopLevelClasses("io.sluice.api.v1")) {
            String service = type.getSimpleName().replace("ServiceGrpc", "");
            if (type.getSimpleName().endsWith("ServiceGrpc") && !WITHOUT_POLICIES.contains(service)) {
                ResourceKind kind = Objects.requireNonNull(KINDS.get(service), service);
                var descriptor = (ServiceDescriptor)
                        type.load().getMethod("getServiceDescriptor").invoke(null);
                descriptor.getMethods().stream()
                        .map(method -> String.valueOf(method.getBareMethodName()))
                        .filter(name -> !Objects.requireNonNull(models.get(kind))
                                        .operations()
                                        .containsKey(name)
                                && ImpliedActions.of(Action.of(kind, name)).isEmpty())
                        .forEach(others::add);
            }
        }
        assertThat(others).containsExactlyInAnyOrderElementsOf(Sets.union(WITHOUT_DATA, AS_AWS_ACTIONS));
    }

    @ParameterizedTest
    @CsvSource({
        "BrowseMessages, ReceiveMessage, DENIED",
        "GetSchedule, ReceiveMessage, DENIED",
        "ScheduleMessage, SendMessage, DENIED",
        "BrowseMessages, SendMessage, ALLOWED"
    })
    void aDenialHoldsAndNoFurtherPermissionIsNeeded(String called, String denied, PolicyEvaluator.Verdict verdict) {
        String account = "111111111111";
        Caller caller = new Caller(
                new Identity(account, "worker", "id", new Scope(List.of("sqs:" + called), List.of("*")), false),
                Optional.empty(),
                false);
        RequestContext request =
                new RequestContext(caller, Action.of(ResourceKind.QUEUE, called), "arn", account, Instant.EPOCH);
        Policy policy = Policy.parse(
                "{\"Statement\": {\"Effect\": \"Deny\", \"Principal\": \"*\", \"Action\": \"sqs:" + denied + "\"}}");
        assertThat(PolicyEvaluator.evaluate(request, Optional.of(policy))).isEqualTo(verdict);
    }
}
