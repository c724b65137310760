package io.sluice.node.edge.queue;

import static io.sluice.node.edge.queue.QueueApi.assertFails;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.sluice.api.v1.CreateQueueRequest;
import io.sluice.api.v1.DeleteQueueRequest;
import io.sluice.api.v1.GetQueueAttributesRequest;
import io.sluice.api.v1.GetQueueUrlRequest;
import io.sluice.api.v1.ListQueuesRequest;
import io.sluice.api.v1.ListQueuesResponse;
import io.sluice.api.v1.PurgeQueueRequest;
import io.sluice.api.v1.SetQueueAttributesRequest;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.ProposeFailure;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class LifecycleTest {
    private static final String MISSING = "The specified queue does not exist.";

    private final QueueApi api = new QueueApi();

    @AfterEach
    void close() {
        api.close();
    }

    private static CreateQueueRequest creation(String name, Map<String, String> attributes) {
        return CreateQueueRequest.newBuilder()
                .setQueueName(name)
                .putAllAttributes(attributes)
                .setRequestId("one")
                .build();
    }

    @Test
    void createsInThreeStepsWithIdsThatARetryRepeats() {
        var first = api.queues.createQueue(creation("jobs", Map.of()));
        List<FakeRouter.Executed> steps = api.router.executed();
        var second = api.queues.createQueue(creation("jobs", Map.of()));

        assertThat(first.getQueueUrl()).isEqualTo("http://127.0.0.1:4566/000000000000/jobs");
        assertThat(second).isEqualTo(first);
        assertThat(steps)
                .extracting(step -> (Object) step.command().getClass())
                .containsExactly(
                        CatalogCommand.Reserve.class, QueueCommand.Create.class, CatalogCommand.Activate.class);
        assertThat(steps)
                .extracting(FakeRouter.Executed::tablet)
                .containsExactly(TabletId.CATALOG, FakeRouter.DATA, TabletId.CATALOG);
        assertThat(steps).extracting(FakeRouter.Executed::id).doesNotHaveDuplicates();
        assertThat(api.router.executed().subList(3, 6))
                .extracting(FakeRouter.Executed::id)
                .isEqualTo(steps.stream().map(FakeRouter.Executed::id).toList());
    }

    @Test
    void comparesTheGivenAttributesOfAQueueThatIsThere() {
        String url = api.create("jobs", Map.of("VisibilityTimeout", "40"));

        assertThat(api.create("jobs")).isEqualTo(url);
        assertThat(api.create("jobs", Map.of("VisibilityTimeout", "40"))).isEqualTo(url);
        assertFails(
                () -> api.create("jobs", Map.of("VisibilityTimeout", "41")),
                Status.Code.ALREADY_EXISTS,
                "QueueNameExists",
                "A queue already exists with the same name and a different value for attribute VisibilityTimeout");
    }

    /** The first call ended after the second of three steps. */
    @Test
    void showsTheQueueOfAnInterruptedCallThatGaveOtherAttributes() {
        api.router.failAlways(CatalogCommand.Activate.class);
        assertThatThrownBy(() -> api.create("jobs", Map.of("VisibilityTimeout", "40")))
                .isInstanceOf(StatusRuntimeException.class);
        api.router.failNoMore();

        assertFails(
                () -> api.create("jobs", Map.of("VisibilityTimeout", "41")),
                Status.Code.ALREADY_EXISTS,
                "QueueNameExists",
                "A queue already exists with the same name and a different value for attribute VisibilityTimeout");

        assertThat(url("jobs")).endsWith("/jobs");
    }

    @Test
    void refusesNames() {
        assertFails(
                () -> api.create(""),
                Status.Code.INVALID_ARGUMENT,
                "MissingParameter",
                "The request must contain the parameter QueueName.");
        String text = "Can only include alphanumeric characters, hyphens, or underscores. 1 to 80 in length";
        for (String name : List.of("a b", "a.fifo", "n".repeat(81))) {
            assertFails(() -> api.create(name), Status.Code.INVALID_ARGUMENT, "InvalidParameterValue", text);
        }
        assertFails(
                () -> api.create("jobs", Map.of("FifoQueue", "true")),
                Status.Code.INVALID_ARGUMENT,
                "InvalidParameterValue",
                "The name of a FIFO queue can only include alphanumeric characters, hyphens, or underscores, must end"
                        + " with .fifo suffix and be 1 to 80 in length");
        assertFails(
                () -> api.create("blocked"),
                Status.Code.FAILED_PRECONDITION,
                "QueueDeletedRecently",
                "You must wait 60 seconds after deleting a queue before you can create another with the same name.");
    }

    @Test
    void deletesEvenIfTheRowsCannotBeDroppedNow() {
        api.create("jobs");
        api.create("mail");
        api.router.failAlways(TabletCommand.DropResource.class);

        api.queues.deleteQueue(
                DeleteQueueRequest.newBuilder().setQueueUrl("jobs").build());

        assertFails(() -> url("jobs"), Status.Code.NOT_FOUND, "QueueDoesNotExist", MISSING);
        assertThat(url("mail")).endsWith("/mail");
        assertFails(
                () -> api.queues.deleteQueue(
                        DeleteQueueRequest.newBuilder().setQueueUrl("jobs").build()),
                Status.Code.NOT_FOUND,
                "QueueDoesNotExist",
                MISSING);
    }

    private String url(String name) {
        return api.queues
                .getQueueUrl(GetQueueUrlRequest.newBuilder().setQueueName(name).build())
                .getQueueUrl();
    }

    @Test
    void saysOfAQueueThatItsTabletHasLostThatThereIsNone() {
        api.create("jobs");
        api.router.lose("jobs");

        assertFails(
                () -> api.queues.purgeQueue(
                        PurgeQueueRequest.newBuilder().setQueueUrl("jobs").build()),
                Status.Code.NOT_FOUND,
                "QueueDoesNotExist",
                MISSING);
    }

    @Test
    void purgesOnceAMinute() {
        api.create("jobs");
        PurgeQueueRequest request =
                PurgeQueueRequest.newBuilder().setQueueUrl("jobs").build();
        api.queues.purgeQueue(request);

        assertFails(
                () -> api.queues.purgeQueue(request),
                Status.Code.FAILED_PRECONDITION,
                "PurgeQueueInProgress",
                "Only one PurgeQueue operation on jobs is allowed every 60 seconds.");
    }

    @Test
    void listsByPrefixAndPage() {
        for (String name : List.of("b1", "a2", "a1", "a3")) {
            api.create(name);
        }

        ListQueuesResponse first = list("a", "", 2);
        ListQueuesResponse second = list("a", first.getNextToken(), 2);

        assertThat(first.getQueueUrlsList())
                .extracting(url -> url.substring(url.length() - 2))
                .containsExactly("a1", "a2");
        assertThat(second.getQueueUrlsList())
                .extracting(url -> url.substring(url.length() - 2))
                .containsExactly("a3");
        assertThat(second.getNextToken()).isEmpty();
        assertThat(list("", first.getNextToken(), 1).getQueueUrlsList()).hasSize(1);
        ListQueuesResponse unpaged = api.queues.listQueues(ListQueuesRequest.getDefaultInstance());
        assertThat(unpaged.getQueueUrlsCount()).isEqualTo(4);
        assertThat(unpaged.getNextToken()).isEmpty();
    }

    @Test
    void refusesPagesThatCannotBe() {
        for (int count : new int[] {0, -1, 1001}) {
            assertFails(
                    () -> list("", "", count),
                    Status.Code.INVALID_ARGUMENT,
                    "InvalidParameterValue",
                    "Value " + count + " for parameter MaxResults is invalid. Reason: Must be between 1 and 1000, if"
                            + " provided.");
        }
        for (String token : List.of("%", "abc", "MA")) {
            assertFails(
                    () -> list("", token, 1),
                    Status.Code.INVALID_ARGUMENT,
                    "InvalidParameterValue",
                    "Invalid or expired next token.");
        }
    }

    private ListQueuesResponse list(String prefix, String token, int count) {
        return api.queues.listQueues(ListQueuesRequest.newBuilder()
                .setQueueNamePrefix(prefix)
                .setNextToken(token)
                .setMaxResults(count)
                .build());
    }

    private Map<String, String> attributes(String... names) {
        return api.queues
                .getQueueAttributes(GetQueueAttributesRequest.newBuilder()
                        .setQueueUrl("jobs")
                        .addAllAttributeNames(List.of(names))
                        .build())
                .getAttributesMap();
    }

    @Test
    void showsAttributesWithDefaults() {
        api.create("jobs", Map.of("VisibilityTimeout", "40"));

        assertThat(attributes()).isEmpty();
        assertThat(attributes("FifoQueue", "VisibilityTimeout", "DelaySeconds"))
                .isEqualTo(Map.of("VisibilityTimeout", "40", "DelaySeconds", "0"));
        assertThat(attributes("All"))
                .isEqualTo(Map.ofEntries(
                        Map.entry("DelaySeconds", "0"),
                        Map.entry("MaximumMessageSize", "1048576"),
                        Map.entry("MessageRetentionPeriod", "345600"),
                        Map.entry("ReceiveMessageWaitTimeSeconds", "0"),
                        Map.entry("VisibilityTimeout", "40"),
                        Map.entry("SqsManagedSseEnabled", "false"),
                        Map.entry("QueueArn", "arn:aws:sqs:us-east-1:000000000000:jobs"),
                        Map.entry("CreatedTimestamp", "1700000000"),
                        Map.entry("LastModifiedTimestamp", "1700000005"),
                        Map.entry("ApproximateNumberOfBytes", "0"),
                        Map.entry("ApproximateNumberOfMessages", "0"),
                        Map.entry("ApproximateNumberOfMessagesNotVisible", "0"),
                        Map.entry("ApproximateNumberOfMessagesDelayed", "0")));
        assertFails(
                () -> attributes("Foobar"),
                Status.Code.INVALID_ARGUMENT,
                "InvalidAttributeName",
                "Unknown Attribute Foobar.");
    }

    @Test
    void changesAttributesAndShowsThem() {
        api.create("jobs");
        set(Map.of("KmsMasterKeyId", "alias/key", "KmsDataKeyReusePeriodSeconds", "300"));

        assertThat(attributes("All"))
                .containsEntry("KmsMasterKeyId", "alias/key")
                .containsEntry("SqsManagedSseEnabled", "false")
                .containsEntry("KmsDataKeyReusePeriodSeconds", "300");
        assertFails(
                () -> set(Map.of()),
                Status.Code.INVALID_ARGUMENT,
                "MissingParameter",
                "The request must contain the parameter Attributes.");
    }

    @Test
    void isEncryptedInTheWayThatWasChosenLast() {
        api.create("jobs", Map.of("KmsMasterKeyId", "alias/key", "KmsDataKeyReusePeriodSeconds", "60"));
        assertThat(attributes("All"))
                .containsEntry("KmsMasterKeyId", "alias/key")
                .containsEntry("KmsDataKeyReusePeriodSeconds", "60")
                .containsEntry("SqsManagedSseEnabled", "false");

        set(Map.of("SqsManagedSseEnabled", "TRUE"));
        assertThat(attributes("All")).doesNotContainKey("KmsMasterKeyId").containsEntry("SqsManagedSseEnabled", "true");

        set(Map.of("KmsMasterKeyId", "other"));
        assertThat(attributes("All"))
                .containsEntry("KmsMasterKeyId", "other")
                .containsEntry("SqsManagedSseEnabled", "false");

        set(Map.of("KmsMasterKeyId", ""));
        assertThat(attributes("All"))
                .doesNotContainKey("KmsMasterKeyId")
                .containsEntry("SqsManagedSseEnabled", "false");
    }

    private void set(Map<String, String> attributes) {
        api.queues.setQueueAttributes(SetQueueAttributesRequest.newBuilder()
                .setQueueUrl("jobs")
                .putAllAttributes(attributes)
                .build());
    }

    @Test
    void tellsFailuresOfTheCluster() {
        api.create("jobs");
        PurgeQueueRequest request =
                PurgeQueueRequest.newBuilder().setQueueUrl("jobs").build();

        api.router.failNext(ProposeFailure.overloaded("64 MiB wait"));
        assertFails(
                () -> api.queues.purgeQueue(request),
                Status.Code.RESOURCE_EXHAUSTED,
                "RequestThrottled",
                "Request is throttled: 64 MiB wait");
        api.router.failNext(ProposeFailure.unknown("no answer"));
        assertFails(
                () -> api.queues.purgeQueue(request),
                Status.Code.UNAVAILABLE,
                "ServiceUnavailable",
                "Service is unavailable: no answer");
    }
}
