package io.sluice.cluster.verbs;

import static io.sluice.cluster.verbs.QueueFixture.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.client.OutgoingMessage;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Requests;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The verbs for the message groups of FIFO queues. */
@Tag("api")
final class GroupVerbsTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared();

    private final Cluster cluster = CLUSTER.get();
    private final Operator operator = new Operator(cluster);
    private final QueueFixture queues = new QueueFixture(cluster);

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void aPolicyParksAMessageGroupWhoseFirstMessageKeepsFailing() {
        String queue = createFifo("verbs-poisoned.fifo");
        String head = operator.json("send " + queue + " poison --group g")
                .at("/messages/0/message_id")
                .asText();

        assertThat(operator.run("group policy " + queue + " park --after 2")).contains("set");
        eventually(() -> {
            operator.run("receive " + queue + " --visibility 0");
            assertThat(operator.run("group list " + queue + " --state parked"))
                    .startsWith("GROUP")
                    .containsPattern("\ng +parked +1 +0 +0 +" + head)
                    .contains("poison messages: park after 2 receives, parked groups: 1");
        });

        assertThat(operator.json("group list " + queue)
                        .at("/groups/0/head_receives")
                        .asInt())
                .isEqualTo(2);
        operator.run("group policy " + queue + " block");
        assertThat(operator.json("group list " + queue).path("on_poison").asText())
                .isEqualTo("block");
        assertThat(operator.execute("group").exitCode()).isEqualTo(ExitCode.USAGE);
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void aParkedMessageGroupDeliversNothingUntilItIsResumed() {
        String queue = createFifo("verbs-parked.fifo");
        operator.run("send " + queue + " waiting --group g");
        operator.run("send " + queue + " passing --group h");

        assertThat(operator.run("group park " + queue + " g")).contains("parked");
        assertThat(operator.json("group list " + queue + " --state parked").findValuesAsText("group"))
                .containsExactly("g");
        assertThat(receive(queue).findValuesAsText("body")).containsExactly("passing");

        assertThat(operator.run("group resume " + queue + " g")).contains("resumed");
        assertThat(receive(queue).findValuesAsText("body")).containsExactly("waiting");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void skipsOrDiscardsTheFirstMessage() {
        String dead = createFifo("verbs-skipped-dead.fifo");
        String queue = createFifo("verbs-skipped.fifo");
        operator.run("queue set " + queue + " RedrivePolicy=" + Requests.redrivePolicy(dead, 5));
        List<String> ids = operator.json("send " + queue + " discarded skipped kept --group g")
                .findValuesAsText("message_id");
        String skip = "group skip " + queue + " g";

        operator.run("receive " + queue + " --max 1 --visibility 0");
        assertThat(operator.run(skip + " --discard")).isEqualTo(ids.get(0) + "\n");
        assertThat(operator.execute(skip + " --discard").err()).contains("has not failed yet");
        assertThat(operator.execute(skip + " --discard --id " + ids.get(0)).err())
                .contains("is not the first");
        assertThat(operator.run(skip + " --id " + ids.get(1))).isEqualTo(ids.get(1) + "\n");

        eventually(() -> {
            assertThat(queues.bodies(dead)).containsExactly("skipped");
            assertThat(queues.bodies(queue)).containsExactly("kept");
        });
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void releasesAMessageWithTheLaterOnesOfItsReceive() {
        String queue = createFifo("verbs-returned.fifo");
        operator.run("send " + queue + " one two three --group g");
        List<String> receipts = receive(queue).findValuesAsText("receipt");

        assertThat(operator.run("group release " + queue + " " + receipts.get(1)))
                .isEqualTo("2 released\n");

        assertThat(queues.messages(queue).findValuesAsText("state")).containsExactly("in_flight", "visible", "visible");
    }

    /** A page has 100 message groups. */
    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void listsMessageGroupsAcrossPagesUpToAMaximum() {
        String queue = createFifo("verbs-many.fifo");
        queues.sendAll(
                queue,
                IntStream.range(0, 102)
                        .mapToObj(number -> OutgoingMessage.of("m" + number).withGroup("g" + number))
                        .toList());

        assertThat(operator.json("group list " + queue + " --max 101").findValuesAsText("group"))
                .hasSize(101)
                .doesNotHaveDuplicates();
    }

    private String createFifo(String queue) {
        cluster.createQueue(
                queue, Map.of("FifoQueue", "true", "ContentBasedDeduplication", "true", "VisibilityTimeout", "3600"));
        return queue;
    }

    private JsonNode receive(String queue) {
        return operator.json("receive " + queue + " --max 10 --wait 20");
    }
}
