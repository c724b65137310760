package io.sluice.cluster.verbs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.Operator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A cluster in development mode stores access keys too. {@code AccessKeysTest} shows what they allow. */
@Tag("api")
final class KeyVerbsTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared();

    private final Cluster cluster = CLUSTER.get();
    private final Operator operator = new Operator(cluster);

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void makesAKeyAndTellsItsSecretOnce() {
        JsonNode made = operator.json("key create verbs-billing --account 111111111111"
                + " --allow sqs:SendMessage,sqs:ReceiveMessage --on arn:aws:sqs:*:*:bills-*");

        JsonNode listed = listed("verbs-billing").get(0);
        assertThat(listed.required("key_id")).isEqualTo(made.path("key_id"));
        for (JsonNode key : List.of(made, listed)) {
            assertThat(key.path("account").asText()).isEqualTo("111111111111");
            assertThat(key.path("actions"))
                    .map(JsonNode::asText)
                    .containsExactly("sqs:SendMessage", "sqs:ReceiveMessage");
            assertThat(key.path("resources")).map(JsonNode::asText).containsExactly("arn:aws:sqs:*:*:bills-*");
        }
        assertThat(operator.run("key list -o json"))
                .doesNotContain(made.path("secret").asText());
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void allowsAllOfSqsUnlessToldOtherwiseAndSaysWhenASecretIsKeptInTheClear() {
        String made = operator.run("key create verbs-default");

        JsonNode key = listed("verbs-default").get(0);
        assertThat(made)
                .containsPattern("^key     " + key.path("key_id").asText() + "\nsecret  \\S+\naccount 000000000000\n")
                .contains("not shown again", "access.sealingFile");
        assertThat(key.path("actions")).map(JsonNode::asText).containsExactly("sqs:*");
        assertThat(key.path("resources")).map(JsonNode::asText).containsExactly("*");
        assertThat(key.path("sealed")).hasToString("false");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void listsAndDeletesKeys() {
        String id = operator.json("key create verbs-deleted --allow sluice:*")
                .path("key_id")
                .asText();

        assertThat(operator.run("key list"))
                .containsPattern("^KEY +ACCOUNT +NAME +ALLOWS +ON +CREATED")
                .containsPattern(id + " +000000000000 +verbs-deleted +sluice:\\* +\\* +[-\\d]+T[:\\d]+Z +never");
        assertThat(operator.run("key delete " + id))
                .startsWith("deleted " + id + "\n")
                .contains("goes on");

        assertThat(listed("verbs-deleted")).isEmpty();
        assertThat(operator.execute("key delete " + id).exitCode()).isEqualTo(ExitCode.NOT_FOUND);
        assertThat(operator.execute("key").exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(operator.execute("key create").exitCode()).isEqualTo(ExitCode.USAGE);
    }

    private List<JsonNode> listed(String name) {
        return operator.json("key list")
                .path("keys")
                .valueStream()
                .filter(key -> key.path("name").asText().equals(name))
                .toList();
    }
}
