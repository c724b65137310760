package io.sluice.cluster.verbs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Operator.Ended;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("api")
final class ScheduleVerbsTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared();

    private final Cluster cluster = CLUSTER.get();
    private final Operator operator = new Operator(cluster);

    @Test
    void takesAScheduleThroughItsLife() {
        String queue = "verbs-scheduled";
        cluster.createQueue(queue, Map.of());

        JsonNode once = operator.json("schedule put " + queue + " hello --id s --at 2101-01-31T08:00:00Z");
        Ended daily =
                operator.execute("schedule put " + queue + " tick --zone Asia/Tokyo --runs 3 --cron", "0 8 * * *");

        assertThat(once.path("next").asText()).isEqualTo("2101-01-31T08:00:00Z");
        JsonNode listed = operator.json("schedule list " + queue + " --max 1");
        assertThat(listed.path("total").asInt()).isEqualTo(2);
        assertThat(listed.path("schedules")).singleElement().satisfies(first -> {
            assertThat(first.path("cron").asText()).isEqualTo("0 8 * * *");
            assertThat(first.path("max_runs").asInt()).isEqualTo(3);
            assertThat(daily.out())
                    .startsWith(first.path("schedule_id").asText() + " sends at ")
                    .endsWith("T23:00:00Z\n");
        });
        assertThat(operator.run("schedule list " + queue))
                .contains("0 8 * * * Asia/Tokyo", "once", "2101-01-31T08:00:00Z", "2 of 2");

        assertThat(operator.run("schedule move " + queue + " s --at 2102-01-31T08:00:00Z"))
                .contains("s sends at 2102-01-31T08:00:00Z");
        JsonNode shown = operator.json("schedule show " + queue + " s");
        assertThat(shown.path("body").asText()).isEqualTo("hello");
        assertThat(shown.path("next").asText()).isEqualTo("2102-01-31T08:00:00Z");

        operator.run("schedule cancel " + queue + " s");
        assertThat(operator.execute("schedule show " + queue + " s").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
        for (String wrong : List.of("hello", "hello --in soon", "hello --in 1h --runs 3")) {
            assertThat(operator.execute("schedule put " + queue + " " + wrong).exitCode())
                    .as(wrong)
                    .isEqualTo(ExitCode.USAGE);
        }
    }
}
