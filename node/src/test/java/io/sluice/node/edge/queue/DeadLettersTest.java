package io.sluice.node.edge.queue;

import static io.sluice.node.edge.queue.QueueApi.assertFails;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.sluice.api.v1.DeadLetterStory;
import io.sluice.api.v1.FailedReceive;
import io.sluice.api.v1.GetQueueAttributesRequest;
import io.sluice.api.v1.ListDeadLetterSourceQueuesRequest;
import io.sluice.api.v1.ListDeadLetterSourceQueuesResponse;
import io.sluice.api.v1.Message;
import io.sluice.api.v1.ReceiveMessageRequest;
import io.sluice.api.v1.SendMessageRequest;
import io.sluice.api.v1.SetQueueAttributesRequest;
import io.sluice.node.api.message.MessageIds;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueCommand.Redrive;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.DeadLetterInfo;
import io.sluice.node.model.queue.MessageOrigin;
import io.sluice.node.model.queue.ReceiveFailure;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DeadLettersTest {
    private static final String ARN = "arn:aws:sqs:us-east-1:000000000000:";

    private final QueueApi api = new QueueApi();

    @BeforeEach
    void aDeadLetterQueue() {
        api.create("dead");
    }

    @AfterEach
    void close() {
        api.close();
    }

    static String policy(String target, Object count) {
        return "{\"deadLetterTargetArn\":\"" + ARN + target + "\",\"maxReceiveCount\":" + count + "}";
    }

    private void set(String queue, String name, String value) {
        var unused = api.queues.setQueueAttributes(SetQueueAttributesRequest.newBuilder()
                .setQueueUrl(queue)
                .putAttributes(name, value)
                .build());
    }

    private Map<String, String> attributes(String queue) {
        return api.queues
                .getQueueAttributes(GetQueueAttributesRequest.newBuilder()
                        .setQueueUrl(queue)
                        .addAttributeNames("All")
                        .build())
                .getAttributesMap();
    }

    private Redrive redriveTo(String name, int receivesMax) {
        return new Redrive(api.router.placed(name).resource(), FakeRouter.DATA, receivesMax, name);
    }

    @Test
    void findsTheQueueThatAPolicyNames() {
        api.create("jobs", Map.of("RedrivePolicy", policy("dead", 3)));

        assertThat(api.router.executed(QueueCommand.Create.class))
                .extracting(one -> ((QueueCommand.Create) one.command()).redrive())
                .containsExactly(Optional.empty(), Optional.of(redriveTo("dead", 3)));

        api.create("other");
        set("jobs", "RedrivePolicy", policy("other", "\"7\""));
        set("jobs", "VisibilityTimeout", "5");
        assertThat(api.router.queue("jobs").redrive()).contains(redriveTo("other", 7));
    }

    @Test
    void showsAPolicyInOneSpellingAndItsCountAsANumber() {
        String spaced = " { \"maxReceiveCount\" : 3 , \"deadLetterTargetArn\" : \"" + ARN + "dead\" } ";
        api.create("jobs", Map.of("RedrivePolicy", spaced));

        assertThat(attributes("jobs")).containsEntry("RedrivePolicy", policy("dead", 3));
        assertThat(api.create("jobs", Map.of("RedrivePolicy", policy("dead", 3))))
                .endsWith("/jobs");
        assertThat(api.create("jobs", Map.of("RedrivePolicy", policy("dead", "\"3\""))))
                .as("a text equals the number")
                .endsWith("/jobs");
        set("jobs", "RedrivePolicy", policy("dead", "\"4\""));
        assertThat(attributes("jobs")).containsEntry("RedrivePolicy", policy("dead", 4));
        set("jobs", "RedrivePolicy", "");
        assertThat(attributes("jobs")).doesNotContainKey("RedrivePolicy");
        assertThat(api.router.queue("jobs").redrive()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "[] | Redrive policy is not a valid JSON map.",
                "no | Redrive policy is not a valid JSON map.",
                "{} | Redrive policy does not contain mandatory attribute: deadLetterTargetArn.",
                "{\"deadLetterTargetArn\":\"a\"} | Redrive policy does not contain mandatory attribute:"
                        + " maxReceiveCount.",
                "{\"deadLetterTargetArn\":\"a\",\"maxReceiveCount\":1,\"x\":2} | Only following attributes are"
                        + " supported: [deadLetterTargetArn, maxReceiveCount].",
                "{\"deadLetterTargetArn\":\"a\",\"maxReceiveCount\":1} | Invalid value for deadLetterTargetArn.",
                "{\"deadLetterTargetArn\":5,\"maxReceiveCount\":1} | Invalid value for deadLetterTargetArn.",
                "{\"deadLetterTargetArn\":\"arn:aws:sqs:us-east-1:111111111111:dead\",\"maxReceiveCount\":1}"
                        + " | Dead-letter target owner should be same as the source.",
                "{\"deadLetterTargetArn\":\"arn:aws:sqs:eu-west-1:000000000000:dead\",\"maxReceiveCount\":1}"
                        + " | Dead letter target does not exist.",
                "{\"deadLetterTargetArn\":\"arn:aws:sqs:us-east-1:000000000000:none\",\"maxReceiveCount\":1}"
                        + " | Dead letter target does not exist.",
                "{\"deadLetterTargetArn\":\"arn:aws:sqs:us-east-1:000000000000:dead.fifo\",\"maxReceiveCount\":1}"
                        + " | Dead-letter queue must be same type of queue as the source.",
            })
    void refusesPoliciesInAwsWords(String policy, String reason) {
        String text = "Value " + policy + " for parameter RedrivePolicy is invalid. Reason: " + reason;

        assertFails(
                () -> api.create("jobs", Map.of("RedrivePolicy", policy)),
                Status.Code.INVALID_ARGUMENT,
                "InvalidParameterValue",
                text);
        assertThat(api.router.executed(QueueCommand.Create.class)).hasSize(1);
    }

    @Test
    void aCountThatTheFirstReleaseStoredAsATextIsANumberToo() {
        String stored = policy("dead", "\"3\"");
        api.create("old");
        var unused = api.router
                .queue("old")
                .run(new QueueCommand.Configure(
                        api.router.placed("old").resource(),
                        new TreeMap<>(Map.of("RedrivePolicy", stored)),
                        Optional.of(redriveTo("dead", 3))));

        assertThat(attributes("old")).containsEntry("RedrivePolicy", policy("dead", 3));
        for (Object same : new Object[] {3, "\"3\""}) {
            assertThat(api.create("old", Map.of("RedrivePolicy", policy("dead", same))))
                    .endsWith("/old");
        }
        assertFails(
                () -> api.create("old", Map.of("RedrivePolicy", policy("dead", 4))),
                Status.Code.ALREADY_EXISTS,
                "QueueNameExists",
                "A queue already exists with the same name and a different value for attribute RedrivePolicy");
    }

    @Test
    void aQueueCannotBeItsOwnDeadLetterQueue() {
        assertFails(
                () -> set("dead", "RedrivePolicy", policy("dead", 3)),
                Status.Code.INVALID_ARGUMENT,
                "InvalidParameterValue",
                "Value " + policy("dead", 3) + " for parameter RedrivePolicy is invalid. Reason: A queue cannot be its"
                        + " own dead-letter queue.");
    }

    @ParameterizedTest
    @CsvSource({
        "0, 0",
        "1001, 1001",
        "-1, -1",
        "1.5, 1.5",
        "true, true",
        "\"x\", x",
        "\"1001\", 1001",
        "99999999999, 99999999999"
    })
    void takesCountsFromOneToAThousand(String count, String shown) {
        assertFails(
                () -> api.create("jobs", Map.of("RedrivePolicy", policy("dead", count))),
                Status.Code.INVALID_ARGUMENT,
                "InvalidParameterValue",
                "Value " + policy("dead", count) + " for parameter RedrivePolicy is invalid. Reason: Invalid value for"
                        + " maxReceiveCount: " + shown + ", valid values are from 1 to 1000 both inclusive.");
    }

    @Test
    void takesTheEndsOfTheRange() {
        api.create("one", Map.of("RedrivePolicy", policy("dead", 1)));
        api.create("thousand", Map.of("RedrivePolicy", policy("dead", "\"1000\"")));

        assertThat(api.router.queue("thousand").redrive()).contains(redriveTo("dead", 1000));
    }

    @Test
    void asksTheDeadLetterQueueForLeave() {
        String denied = "Value " + policy("dead", 3) + " for parameter RedrivePolicy is invalid. Reason: The"
                + " dead-letter queue's RedriveAllowPolicy does not allow this queue.";
        set("dead", "RedriveAllowPolicy", "{\"redrivePermission\":\"denyAll\"}");
        assertFails(
                () -> api.create("jobs", Map.of("RedrivePolicy", policy("dead", 3))),
                Status.Code.INVALID_ARGUMENT,
                "InvalidParameterValue",
                denied);
        set(
                "dead",
                "RedriveAllowPolicy",
                "{\"redrivePermission\":\"byQueue\",\"sourceQueueArns\":[\"" + ARN + "jobs\"]}");
        api.create("jobs", Map.of("RedrivePolicy", policy("dead", 3)));
        assertFails(
                () -> api.create("other", Map.of("RedrivePolicy", policy("dead", 3))),
                Status.Code.INVALID_ARGUMENT,
                "InvalidParameterValue",
                denied);
        set("dead", "RedriveAllowPolicy", "{\"redrivePermission\":\"allowAll\"}");
        api.create("other", Map.of("RedrivePolicy", policy("dead", 3)));
    }

    private ListDeadLetterSourceQueuesResponse sources(ListDeadLetterSourceQueuesRequest.Builder request) {
        return api.queues.listDeadLetterSourceQueues(request.setQueueUrl("dead").build());
    }

    @Test
    void listsSourcesInPages() {
        for (String name : List.of("c", "a", "b")) {
            api.create(name, Map.of("RedrivePolicy", policy("dead", 3)));
        }

        ListDeadLetterSourceQueuesResponse all = sources(ListDeadLetterSourceQueuesRequest.newBuilder());
        assertThat(all.getQueueUrlsList())
                .extracting(url -> url.substring(url.length() - 2))
                .containsExactly("/a", "/b", "/c");
        assertThat(all.getNextToken()).isEmpty();
        ListDeadLetterSourceQueuesResponse first =
                sources(ListDeadLetterSourceQueuesRequest.newBuilder().setMaxResults(2));
        assertThat(first.getQueueUrlsCount()).isEqualTo(2);
        ListDeadLetterSourceQueuesResponse second = sources(
                ListDeadLetterSourceQueuesRequest.newBuilder().setMaxResults(2).setNextToken(first.getNextToken()));
        assertThat(second.getQueueUrlsList()).singleElement().asString().endsWith("/c");
        assertThat(second.getNextToken()).isEmpty();
    }

    @Test
    void refusesPagesAndQueuesInAwsWords() {
        for (int wrong : new int[] {0, 1001}) {
            assertFails(
                    () -> sources(ListDeadLetterSourceQueuesRequest.newBuilder().setMaxResults(wrong)),
                    Status.Code.INVALID_ARGUMENT,
                    "InvalidParameterValue",
                    "Value " + wrong + " for parameter MaxResults is invalid. Reason: Must be between 1 and 1000, if"
                            + " provided.");
        }
        assertFails(
                () -> sources(ListDeadLetterSourceQueuesRequest.newBuilder().setNextToken("?")),
                Status.Code.INVALID_ARGUMENT,
                "InvalidParameterValue",
                "Invalid or expired next token.");
        assertFails(
                () -> api.queues.listDeadLetterSourceQueues(ListDeadLetterSourceQueuesRequest.newBuilder()
                        .setQueueUrl("none")
                        .build()),
                Status.Code.NOT_FOUND,
                "QueueDoesNotExist",
                "The specified queue does not exist.");
    }

    @Test
    void showsADeadLetterUnderItsIdWithItsSource() {
        var unused = api.queues.sendMessage(SendMessageRequest.newBuilder()
                .setQueueUrl("dead")
                .setMessageBody("a")
                .build());
        ResourceId source = new ResourceId(7);
        api.router
                .queue("dead")
                .arriveFrom(MessageOrigin.at(source, 5)
                        .deadLetterOf(
                                source,
                                FakeRouter.DATA,
                                "jobs",
                                3,
                                Optional.of(new DeadLetterInfo(
                                        DeadLetterInfo.Cause.RECEIVES,
                                        9_000,
                                        List.of(new ReceiveFailure(3, 7_000, 8_000, "anna", "broken"))))));

        Message message = api.queues
                .receiveMessage(ReceiveMessageRequest.newBuilder()
                        .setQueueUrl("dead")
                        .addMessageSystemAttributeNames("DeadLetterQueueSourceArn")
                        .build())
                .getMessages(0);

        assertThat(message.getMessageId()).isEqualTo(MessageIds.UNMASKED.of(source, 5));
        assertThat(message.getAttributesMap()).isEqualTo(Map.of("DeadLetterQueueSourceArn", ARN + "jobs"));
        assertThat(message.getDeadLetter())
                .isEqualTo(DeadLetterStory.newBuilder()
                        .setReason("broken")
                        .setTimestamp(9_000)
                        .setSourceQueue("jobs")
                        .addFailedReceives(FailedReceive.newBuilder()
                                .setReceiveNumber(3)
                                .setConsumerName("anna")
                                .setReceivedTimestamp(7_000)
                                .setFailedTimestamp(8_000)
                                .setReason("broken"))
                        .build());
    }

    @Test
    void findsTheQueueThatAPolicyOfAFifoQueueNames() {
        api.create("dead.fifo", Map.of("FifoQueue", "true"));
        api.create("jobs.fifo", Map.of("FifoQueue", "true", "RedrivePolicy", policy("dead.fifo", 3)));

        assertThat(api.router.executed(QueueCommand.Create.class))
                .extracting(
                        one -> ((QueueCommand.Create) one.command()).redrive().isPresent())
                .containsExactly(false, false, true);
        assertFails(
                () -> api.create("bills.fifo", Map.of("FifoQueue", "true", "RedrivePolicy", policy("dead", 3))),
                Status.Code.INVALID_ARGUMENT,
                "InvalidParameterValue",
                "Value " + policy("dead", 3) + " for parameter RedrivePolicy is invalid. Reason: Dead-letter queue must"
                        + " be same type of queue as the source.");
    }

    @Test
    void givesADeadLetterOfAFifoQueueTheIdOfItsMessageToBeToldApartBy() {
        api.create("dead.fifo", Map.of("FifoQueue", "true"));
        var unused = api.queues.sendMessage(SendMessageRequest.newBuilder()
                .setQueueUrl("dead.fifo")
                .setMessageBody("a")
                .setMessageGroupId("g")
                .setMessageDeduplicationId("mine")
                .build());
        ResourceId source = new ResourceId(7);
        api.router
                .queue("dead.fifo")
                .arriveFrom(MessageOrigin.at(source, 5)
                        .deadLetterOf(source, FakeRouter.DATA, "jobs.fifo", 3, Optional.empty()));

        Message message = api.queues
                .receiveMessage(ReceiveMessageRequest.newBuilder()
                        .setQueueUrl("dead.fifo")
                        .addMessageSystemAttributeNames("MessageDeduplicationId")
                        .addMessageSystemAttributeNames("MessageGroupId")
                        .addMessageSystemAttributeNames("DeadLetterQueueSourceArn")
                        .build())
                .getMessages(0);

        assertThat(message.getMessageId()).isEqualTo(MessageIds.UNMASKED.of(source, 5));
        assertThat(message.getAttributesMap())
                .isEqualTo(Map.of(
                        "MessageDeduplicationId",
                        MessageIds.UNMASKED.of(source, 5),
                        "MessageGroupId",
                        "g",
                        "DeadLetterQueueSourceArn",
                        ARN + "jobs.fifo"));
    }

    @Test
    void showsNoSourceOfAMessageThatIsNoDeadLetter() {
        var unused = api.queues.sendMessage(SendMessageRequest.newBuilder()
                .setQueueUrl("dead")
                .setMessageBody("a")
                .build());

        Message message = api.queues
                .receiveMessage(ReceiveMessageRequest.newBuilder()
                        .setQueueUrl("dead")
                        .addMessageSystemAttributeNames("All")
                        .build())
                .getMessages(0);

        assertThat(message.getAttributesMap()).doesNotContainKey("DeadLetterQueueSourceArn");
    }
}
