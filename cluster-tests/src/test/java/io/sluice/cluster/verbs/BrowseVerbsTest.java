package io.sluice.cluster.verbs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.client.OutgoingMessage;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.Operator;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Tag("api")
final class BrowseVerbsTest {
    private static final String[] ANIMALS = {"ape", "bee", "bear", "crab", "beetle"};

    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared();

    private final Cluster cluster = CLUSTER.get();
    private final Operator operator = new Operator(cluster);
    private final QueueFixture queues = new QueueFixture(cluster);

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void peeksAtMessagesWithoutTouchingThem() {
        queues.create("verbs-peeked");
        List<String> ids = queues.send("verbs-peeked", ANIMALS);
        operator.run("receive verbs-peeked --wait 20");

        String table = operator.run("msg peek verbs-peeked --max 2");
        assertThat(table)
                .containsPattern("^MESSAGE +STATE +AGE +RECEIVES +VISIBLE IN")
                .containsPattern(ids.get(0) + " +in-flight +\\d+[sm] +1 +\\d+m .* ape")
                .containsPattern(ids.get(1) + " +visible +\\d+[sm] +0 .* bee")
                .contains("\nmore: --cursor ");
        String cursor = table.substring(table.lastIndexOf(' ')).strip();
        assertThat(operator.json("msg peek verbs-peeked --cursor " + cursor).findValuesAsText("body"))
                .containsExactly("bear", "crab", "beetle");
        assertThat(operator.run("msg peek verbs-peeked --newest --max 1"))
                .contains("beetle")
                .doesNotContain("crab");
        assertThat(operator.run("msg tail verbs-peeked --newest 2 --count 2"))
                .hasLineCount(2)
                .contains(ids.get(3) + "  -  crab", ids.get(4) + "  -  beetle");

        assertThat(queues.messages("verbs-peeked").findValuesAsText("receives"))
                .containsExactly("1", "0", "0", "0", "0");
        assertThat(operator.execute("msg peek verbs-peeked --state asleep").exitCode())
                .isEqualTo(ExitCode.USAGE);
        assertThat(operator.execute("msg peek verbs-missing").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
        assertThat(operator.execute("msg").exitCode()).isEqualTo(ExitCode.USAGE);
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void searchesUntilItHasFoundEnough() {
        queues.create("verbs-searched");
        queues.send("verbs-searched", ANIMALS);
        String search = "msg search verbs-searched body.startsWith('be')";

        JsonNode found = operator.json(search + " --max 2");

        assertThat(found.findValuesAsText("body")).containsExactly("bee", "bear");
        assertThat(found.path("scanned").asInt()).isEqualTo(3);
        assertThat(operator.run(search)).contains("beetle", "found 3 of 5 in ");
        assertThat(operator.run("msg search verbs-searched body=='whale'")).startsWith("found 0 of 5 in ");
    }

    /** A page has at most 1,000 messages. */
    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void aSearchGoesOnAcrossPages() {
        queues.create("verbs-paged");
        queues.sendAll(
                "verbs-paged",
                IntStream.range(0, 1_002)
                        .mapToObj(number -> OutgoingMessage.of("m" + number))
                        .toList());

        JsonNode found = operator.json("msg search verbs-paged body!='m7' --max 2000");

        assertThat(found.findValuesAsText("body"))
                .hasSize(1_001)
                .doesNotHaveDuplicates()
                .doesNotContain("m7");
        assertThat(found.path("scanned").asInt()).isEqualTo(1_002);
    }
}
