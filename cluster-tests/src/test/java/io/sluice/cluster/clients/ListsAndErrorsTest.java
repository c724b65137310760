package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.Commands;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.SharedCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the command line shows of queues, topics and streams that exist, and of those that do not. */
@Tag("verify")
final class ListsAndErrorsTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared(SharedCluster.DEFAULT);

    private final Operator operator = new Operator(CLUSTER.get());

    @ParameterizedTest
    @CsvSource({"queue, send listed a b, 2", "topic, topic publish listed a, 0", "stream, stream put listed a, 0"})
    void theThreeListsHaveOneForm(String kind, String write, int backlog) {
        operator.run(kind + " create listed");
        operator.run(write);

        await().atMost(Cluster.HEALTHY_WITHIN)
                .untilAsserted(() -> assertThat(operator.run(kind + " list --long"))
                        .containsPattern("^NAME +BACKLOG +BYTES +AGE +RATE\n")
                        .containsPattern("(?m)^listed +" + backlog + " +[\\d.]+ \\w*B .*/s$"));
        assertThat(operator.run(kind + " list").lines()).contains("listed").noneMatch(line -> line.contains(" "));
    }

    @Test
    void eachCauseOfAFailedSendIsToldOnce() {
        operator.run("queue create tiny-messages -a MaximumMessageSize=1024");
        String large = "x".repeat(2_000);

        assertThat(operator.attempt("send tiny-messages " + large + " " + large + " a" + Character.toString(1))
                        .output())
                .containsOnlyOnce("1024")
                .contains("2 messages were not sent")
                .containsIgnoringCase("character");
    }

    @Test
    void theStatusShowsTheRoomOnEachDisk() {
        assertThat(operator.run("status")).containsPattern("room on disk: n1 [\\d.]+ [MGT]iB, n2 ");
    }

    @ParameterizedTest
    @CsvSource({
        "queue, send invoces a b c",
        "queue, queue tag invoces a=b",
        "topic, topic subscribe invoces invoices",
        "stream, stream put invoces a"
    })
    void aMisspeltNameIsToldOnceWithTheNearestOne(String kind, String command) {
        operator.run("queue create invoices");
        operator.run(kind + " create invoices");

        await().atMost(Cluster.HEALTHY_WITHIN).untilAsserted(() -> {
            Commands.Result result = operator.attempt(command);
            assertThat(result.exitCode()).isEqualTo(3);
            assertThat(result.output().lines())
                    .containsExactly(
                            "sluice: " + kind + " invoces does not exist; did you mean invoices?",
                            "  to list all " + kind + "s: sluice " + kind + " list");
        });
    }
}
