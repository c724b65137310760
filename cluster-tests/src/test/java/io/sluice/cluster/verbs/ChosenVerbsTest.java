package io.sluice.cluster.verbs;

import static io.sluice.cluster.verbs.QueueFixture.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import io.sluice.api.v1.MessageAttributeValue;
import io.sluice.api.v1.SendMessageRequest;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.Operator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The verbs that delete, move, export and import the messages of a queue. */
@Tag("api")
final class ChosenVerbsTest {
    private static final String TRACE = "Root=1-6a000000-0123456789abcdef01234567";

    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared();

    private final Cluster cluster = CLUSTER.get();
    private final Operator operator = new Operator(cluster);
    private final QueueFixture queues = new QueueFixture(cluster);

    @TempDir
    private Path folder;

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void deletesOnlyWithConsentAndTellsWhatIsLeft() {
        String queue = "chosen-deleted";
        queues.create(queue);
        queues.send(queue, "{\"c\":3,\"held\":1}", "{\"c\":3}", "{\"c\":4}", "text");
        String receipt = operator.json("receive " + queue).findValue("receipt").asText();
        operator.run("send " + queue + " {\"c\":3} --delay 900");
        String delete = "msg delete " + queue + " --where json.c==3";

        Operator.Ended unasked = operator.execute(delete);
        assertThat(unasked.err()).contains("3 messages (1 in flight, 1 delayed)", "failed on 1 message", "--yes");
        assertThat(unasked.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(operator.json(delete + " --dry-run --yes").path("matched").asInt())
                .isEqualTo(3);
        assertThat(operator.execute(delete + "== --yes").err()).contains("Expression");
        assertThat(queues.bodies(queue)).hasSize(5);

        // The message in flight keeps each task running until it is cancelled.
        eventually(() -> {
            Operator.Ended partly = operator.execute(delete + " --yes --timeout 1");
            assertThat(partly.err()).contains("left in " + queue + ": 1 message (1 in flight");
            assertThat(partly.exitCode()).isEqualTo(ExitCode.CONDITION);
        });
        operator.run("release " + queue + " " + receipt);
        assertThat(operator.execute(delete + " --yes"))
                .extracting(Operator.Ended::exitCode, Operator.Ended::out)
                .containsExactly(0, "1 deleted\n");

        assertThat(queues.bodies(queue)).containsExactly("{\"c\":4}", "text");
        JsonNode task = operator.json("move list " + queue).at("/moves/0");
        assertThat(List.of(task.path("moved").asInt(), task.path("deleted").asInt()))
                .containsExactly(0, 1);
        assertThat(operator.run("move list " + queue)).containsPattern("COMPLETED +- +1 +- +- +json.c==3");
        assertThat(operator.execute("dead undo " + task.path("redrive_handle").asText())
                        .err())
                .contains("cannot be brought back");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ".fifo"})
    @Execution(ExecutionMode.CONCURRENT)
    void movesAndUndoes(String type) {
        String from = "chosen-from" + type;
        String to = "chosen-to" + type;
        for (String queue : List.of(from, to)) {
            operator.run("queue create " + queue + (type.isEmpty() ? "" : " -a ContentBasedDeduplication=true"));
        }
        operator.run("send " + from + " a1 b1 a2 b2" + (type.isEmpty() ? "" : " --group g"));

        JsonNode moved = operator.json("msg move " + from + " --to " + to + " --yes --where body.startsWith('b')");

        assertThat(moved.path("moved").asInt()).isEqualTo(2);
        assertThat(queues.bodies(from)).containsExactly("a1", "a2");
        assertThat(queues.bodies(to)).containsExactly("b1", "b2");
        operator.run("dead undo " + moved.path("redrive_handle").asText());
        assertThat(queues.bodies(from)).containsExactly("a1", "a2", "b1", "b2");
        assertThat(queues.bodies(to)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"msg export %s", "receive %s --max 10 -o json", "consume %s --count 3 -o json"})
    @Execution(ExecutionMode.CONCURRENT)
    void whatAVerbSavesComesBackAsItWas(String save) throws IOException {
        String from = "chosen-" + save.substring(0, 3);
        String to = from + "-copy";
        cluster.createQueue(from, Map.of("Extensions", "true"));
        cluster.createQueue(to, Map.of("MessagePriorities", "true"));
        SendMessageRequest.Builder full = SendMessageRequest.newBuilder()
                .setQueueUrl(from)
                .setMessageBody("{\r\n \"größe\": \"🙂\"}" + " ".repeat(300_000))
                .setMessageGroupId("customer-4")
                .setTimeToLiveSeconds(3600)
                .putMessageAttributes(
                        "sluice.priority", value("Number").setStringValue("9").build())
                .putMessageAttributes(
                        "key",
                        value("Binary.x")
                                .setBinaryValue(ByteString.fromHex("00ff"))
                                .build())
                .putMessageSystemAttributes(
                        "AWSTraceHeader", value("String").setStringValue(TRACE).build());
        queues.send(from, "same", "same");
        var unused = cluster.endpoints().get(0).queues().sendMessage(full.build());
        List<String> before = content(from);

        Path file = save(save.formatted(from));

        assertThat(load(to, file)).isEqualTo("3 sent, 0 already imported\n");
        assertThat(content(to)).containsExactlyInAnyOrderElementsOf(before);
        assertThat(String.join("", before)).contains(TRACE, "\"priority\":9", "AP8=", "customer-4");
        assertThat(queues.messages(to).findValues("expires")).hasSize(1);
        assertThat(load(to, file)).isEqualTo("0 sent, 3 already imported\n");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void aFifoQueueDropsNoImportedMessageAndKeepsTheOrderPastABadLine() throws IOException {
        String queue = "chosen-import.fifo";
        operator.run("queue create " + queue + " -a ContentBasedDeduplication=true");
        operator.run("send " + queue + " same --group g");
        Path file = save("msg export " + queue);
        String exported = Files.readString(file);
        String id = queues.messages(queue).findValue("deduplication_id").asText();
        String rest = """
                {"body":"same","group":"g"}
                {"body":"mended","group":"g","attributes":{"%s":{"type":"String","value":"v"}}}
                {"body":"same","group":"g"}
                """;

        Files.writeString(file, exported + rest.formatted("no name"));
        Operator.Ended stopped = operator.execute("msg import " + queue, file.toString());
        assertThat(stopped.err()).contains("line 3: ", "2 sent");
        assertThat(stopped.exitCode()).isEqualTo(ExitCode.ERROR);
        Files.writeString(file, "\n" + exported + rest.formatted("own"));

        assertThat(load(queue, file)).isEqualTo("2 sent, 2 already imported\n");
        assertThat(queues.bodies(queue)).containsExactly("same", "same", "same", "mended", "same");
        assertThat(queues.messages(queue).findValuesAsText("deduplication_id")).startsWith(id, id);
        assertThat(load(queue + " --again second", file)).startsWith("4 sent");
        operator.run("queue purge " + queue);
        assertThat(load(queue, file)).startsWith("4 sent");
        assertThat(queues.bodies(queue)).hasSize(4);
        queues.create("chosen-standard");
        assertThat(operator.execute("msg import chosen-standard", file.toString())
                        .err())
                .contains("line 2: ");
        assertThat(load("chosen-standard --drop deduplication-id", file)).startsWith("4 sent");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void aDelayedMessageStaysDelayedAndAFailingExpressionIsTold() throws IOException {
        queues.create("chosen-late");
        queues.create("chosen-late-copy");
        operator.run("send chosen-late {\"c\":1} text --delay 900");

        Operator.Ended exported = operator.execute("msg export chosen-late --where json.c==1");
        Path file = Files.writeString(folder.resolve("late.jsonl"), exported.out());

        assertThat(exported.err()).contains("failed on 1 message", "1 exported");
        assertThat(exported.exitCode()).isEqualTo(ExitCode.CONDITION);
        assertThat(load("chosen-late-copy", file)).startsWith("1 sent");
        assertThat(queues.messages("chosen-late-copy").findValuesAsText("state"))
                .containsExactly("delayed");
        Files.writeString(file, exported.out().replaceFirst("\"due\":\"[^\"]*", "\"due\":\"2020-01-01T00:00:00Z"));
        assertThat(load("chosen-late-copy", file))
                .as("with less of the delay left")
                .startsWith("0 sent");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void savedRecordsKeepTheirKeysInAStreamAndInAQueue() throws IOException {
        operator.run("stream create chosen-old --shards 1");
        operator.run("stream create chosen-new --shards 1");
        operator.run("stream put chosen-old --key k1 same same");
        Path text = save("stream get chosen-old -o json");
        operator.run("stream put chosen-old --key k2 --base64 /wA=");
        String[] lines = operator.execute("stream get chosen-old -o json").out().split("\n");
        operator.run("queue create chosen-records.fifo");

        assertThat(operator.execute("stream put chosen-new --records", lines).out())
                .isEqualTo("3 put\n");
        assertThat(operator.run("stream get chosen-new -o json")
                        .lines()
                        .map(line -> line.replaceFirst(".*\"key\"", "")))
                .containsExactly(
                        ":\"k1\",\"data\":\"same\"}",
                        ":\"k1\",\"data\":\"same\"}",
                        ":\"k2\",\"data_base64\":\"/wA=\"}");
        assertThat(operator.execute("stream put chosen-new", lines).err()).containsOnlyOnce("add --records");
        assertThat(load("chosen-records.fifo", text)).startsWith("2 sent");
        assertThat(queues.messages("chosen-records.fifo").findValuesAsText("group"))
                .containsExactly("k1", "k1");
        assertThat(operator.execute("send chosen-records.fifo --group g --dedup-id d", lines[0])
                        .err())
                .contains("msg import");
    }

    private Path save(String words) throws IOException {
        Operator.Ended ended = operator.execute(words);
        assertThat(ended.exitCode()).as(ended.err()).isZero();
        return Files.writeString(folder.resolve("saved.jsonl"), ended.out());
    }

    private String load(String queueAndOptions, Path file) {
        Operator.Ended ended = operator.execute("msg import " + queueAndOptions, file.toString());
        assertThat(ended.exitCode()).as(ended.err()).isZero();
        return ended.out();
    }

    /** The exported lines without what an import makes anew. */
    private List<String> content(String queue) {
        return operator.execute("msg export " + queue)
                .out()
                .lines()
                .map(line -> line.replaceAll("\"(message_id|sent|expires)\":\"[^\"]*\"", ""))
                .toList();
    }

    private static MessageAttributeValue.Builder value(String type) {
        return MessageAttributeValue.newBuilder().setDataType(type);
    }
}
