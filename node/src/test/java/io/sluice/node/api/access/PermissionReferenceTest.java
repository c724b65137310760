package io.sluice.node.api.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import io.sluice.node.edge.admin.AdminBinder;
import io.sluice.node.manual.Contracts;
import io.sluice.node.manual.Manual;
import io.sluice.node.model.ResourceKind;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Generates the page of permissions by the rules that give each method its {@link Action}. */
final class PermissionReferenceTest {
    private static final Map<String, ResourceKind> KINDS = Map.of(
            "QueueService", ResourceKind.QUEUE,
            "TopicService", ResourceKind.TOPIC,
            "StreamService", ResourceKind.STREAM,
            "ConsumerGroupService", ResourceKind.STREAM,
            "StreamQueueService", ResourceKind.STREAM_QUEUE,
            "FirehoseService", ResourceKind.DELIVERY_STREAM,
            "ChannelService", ResourceKind.CHANNEL,
            "ItemService", ResourceKind.ITEMS);
    private static final Set<ResourceKind> WITH_POLICIES =
            Set.of(ResourceKind.QUEUE, ResourceKind.TOPIC, ResourceKind.STREAM, ResourceKind.STREAM_QUEUE);
    private static final Set<String> ADMINISTRATIVE = Set.of(
            "AccountService",
            "AdminService",
            "BackupService",
            "ClusterService",
            "EncryptionService",
            "PlacementService",
            "RoleService",
            "TierService");

    /** Devices and phone numbers have no policies. */
    private static final String WITHOUT_TOPIC = ".*(SMS|Number|Platform|Endpoint|TestFilter).*";

    /** These services and methods have no action of their own. The introduction says what they need. */
    private static final Set<String> WITHOUT_ACTION = Set.of(
            "DefinitionService",
            "IdentityService",
            "OverviewService",
            "Consume",
            "DescribeAccount",
            "TransactWriteItems");

    private static final String INTRODUCTION = """
            # Permissions

            The scope of a key or role lists the actions that it allows (`--allow`), and the ARNs on which it allows
            them (`--on`). Both take the wildcards `*` and `?`. [Policies](../policies.md#accounts-and-policies) tells
            how scopes and policies combine. The text of a denial names the ARN, and the missing action in lower case.

            In the tables, *shareable* means that the resource's policy can allow the action to another account.
            *Denied with* names an action of AWS whose explicit denial in a policy also stops this method.

            ## Calls that need other actions

            - `Consume`, which our workers call, needs `sqs:ReceiveMessage`, `sqs:DeleteMessage` and
              [usually](../clients.md#workers) `sqs:ChangeMessageVisibility`.
            - Naming a dead-letter queue for a queue, a consumer group or a pipe also needs `sqs:SendMessage` on it.
            - Subscribing a queue, a stream or a delivery stream, and naming a subscription's dead-letter queue, also
              need [the permission to write there](../policies.md#deliveries-from-topics).
            - Moves and redrives also need `sqs:ReceiveMessage` and `sqs:DeleteMessage` on their source, and
              `sqs:SendMessage` on a destination that the call names. `UndoRedrive` needs `sqs:DeleteMessage` on the
              queues from which it takes messages back.
            - Creating or changing a pipe or a delivery stream, and creating a channel or a queue on a stream, also need
              `kinesis:GetRecords` on the source stream. A pipe to a queue needs `sqs:SendMessage` on that queue.
            - For a pipe that reads a queue, the actions begin with `sqs:`, as in `sqs:CreatePipe`. Creating or changing
              it also needs `sqs:ReceiveMessage` and `sqs:DeleteMessage`.
            - Links, the URL of a handler or a delivery stream, and reading a pipe's secret need `sluice:CreateHandler`
              on `arn:sluice:cluster:::cluster`.
            - A web hook's `SigningSecret` and the query of its URL are shown only with `sns:ReadSecrets` on the topic.
              The caller that subscribed always sees that query.
            - Resetting the consumer group of a pipe also needs `kinesis:GetRecords`, and the action that changes the
              pipe: `kinesis:UpdatePipe`, `firehose:UpdateDestination`, or `kinesis:UpdateChannel` or
              `kinesis:UpdateQueue` on that channel or queue. For the direct puts of a delivery stream, the actions to
              describe and reset it begin with `firehose:`, and no `kinesis:` action is needed. Their retention is
              read with `firehose:DescribeDeliveryStream`, and changed with `firehose:UpdateDestination`.
            - Pausing or resuming the pipe of a channel also needs `kinesis:UpdateChannel` on the channel.
            - `TransactWriteItems` needs the action of each of its parts, such as `dynamodb:PutItem`.
            - `/metrics` needs `sluice:GetMetrics`.
            - `sluice:ReplacePolicy` lets a key
              [change a policy that denies it](../policies.md#if-a-policy-locks-you-out).
            - `OverviewService` shows the resources that the caller may both list and describe.
            - Setting `ExpiresAfter` on an existing queue also needs `sqs:DeleteQueue`, unless the value is 0.
            - `DefinitionService` and `IdentityService` need no permission. Nor does `DescribeAccount`, which shows the
              usage and the quota of the caller's own account.

            A call that lists all resources of a kind needs its action on the ARN with `*` as the name.
            Methods for SMS and push do not name a topic, so allow them on `*`.
            """;

    @Test
    void thePageNamesTheActionOfEveryMethod() throws IOException {
        StringBuilder page = new StringBuilder(INTRODUCTION);
        StringBuilder administration = new StringBuilder(
                "\n## Administration\n\nOn `arn:sluice:cluster:::cluster`.\n" + Manual.tableHeader("method", "action"));
        for (ServiceDescriptorProto service : new Contracts().services()) {
            List<String> methods = service.getMethodList().stream()
                    .map(method -> method.getName())
                    .filter(method -> !WITHOUT_ACTION.contains(method))
                    .sorted()
                    .toList();
            if (ADMINISTRATIVE.contains(service.getName())) {
                methods.forEach(method -> administration.append(
                        Manual.row(service.getName() + "." + method, code(AdminBinder.actionOf(method)))));
            } else if (!WITHOUT_ACTION.contains(service.getName())) {
                page.append(section(service.getName(), methods));
            }
        }
        assertThat(INTRODUCTION).contains(WITHOUT_ACTION);
        Manual.checkReference("permissions.md", getClass(), page.append(administration));
    }

    private static String section(String service, List<String> methods) {
        ResourceKind kind = Objects.requireNonNull(KINDS.get(service), service);
        StringBuilder section = new StringBuilder("\n## %s\n\nOn `arn:aws:%s:REGION:ACCOUNT:%sNAME`.\n"
                .formatted(service, kind.service(), kind.arnPrefix()));
        section.append(Manual.tableHeader("method", "action", "shareable", "denied with"));
        for (String method : methods) {
            Action action = Action.of(kind, method);
            section.append(Manual.row(
                    method,
                    code(action),
                    WITH_POLICIES.contains(kind) && !method.matches(WITHOUT_TOPIC) && !action.isOwnerOnly()
                            ? "yes"
                            : "",
                    ImpliedActions.of(action).map(PermissionReferenceTest::code).orElse("")));
        }
        return section.toString();
    }

    private static String code(Action action) {
        return "`" + action.name() + "`";
    }
}
