package io.sluice.cluster.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.client.MessageAttribute;
import io.sluice.client.SluiceClient;
import io.sluice.client.TopicMessage;
import io.sluice.client.cli.Main;
import io.sluice.cluster.clients.Tools;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.Ports;
import io.sluice.cluster.harness.TestHandler;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Templates under {@code sluice dev}: the manual's with AWS's emulator, and one of the real CDK. */
@Tag("tools")
@Timeout(300)
final class TemplatesTest {
    private static final Path SAM = Tools.EXAMPLES.resolve("sam");

    private final List<Process> processes = new ArrayList<>();
    private final List<Integer> ports = Ports.free(4);

    @TempDir
    private Path folder;

    @AfterEach
    void endProcesses() {
        for (Process process : processes) {
            List<ProcessHandle> children = process.descendants().toList();
            process.destroyForcibly().onExit().join();
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }

    @Test
    void theSamApplicationOfTheManualRunsUnchanged() throws IOException {
        start(
                Map.of("PYTHONPATH", Tools.path("lambda") + ":" + SAM, "PYTHONDONTWRITEBYTECODE", "1"),
                Tools.path("aws-lambda-rie"),
                "--runtime-interface-emulator-address=127.0.0.1:" + ports.get(2),
                "--runtime-api-address=127.0.0.1:" + ports.get(3),
                "/usr/bin/env",
                "python3",
                "-m",
                "awslambdaric",
                "bill.handle");
        startDev("--file", SAM.resolve("template.yaml"), "--function", "Bill=http://127.0.0.1:" + ports.get(2));

        sluice("topic", "publish", "sam-Orders", "{\"customer\": \"c-17\"}");
        sluice("topic", "publish", "sam-Orders", "nonsense");

        await().atMost(Cluster.HEALTHY_WITHIN)
                .until(() -> sluice("receive", "sam-DeadLetters", "--wait", "5").contains("nonsense"));
        assertThat(log())
                .contains(
                        "output Topic = arn:aws:sns:us-east-1:000000000000:sam-Orders",
                        "Bill: skipped its Runtime, CodeUri, Handler")
                .containsOnlyOnce("billed c-17");
    }

    @Test
    void aStackOfTheCdkAppliesTwiceAndWorks() throws IOException {
        Tools.output(Tools.command(
                "http://127.0.0.1:1",
                Map.of("NODE_PATH", Tools.path("cdk/node_modules").toString()),
                "node",
                Path.of("src/test/tools/cdk-stack.cjs"),
                folder));
        startDev();
        try (TestHandler handler = TestHandler.started(request -> TestHandler.Response.OK)) {
            String[] apply = {
                "apply", folder.resolve("Shop.template.json").toString(), "--function", "Work=" + handler.url()
            };

            String first = sluice(apply);
            String second = sluice(apply);

            assertThat(first)
                    .containsPattern("output PaymentsUrl = http://127.0.0.1:\\d+/000000000000/Shop-Payments\\w+.fifo");
            assertThat(second.lines().filter(line -> !line.matches("(note:|name|output) .*")))
                    .containsExactly("nothing to change");
            assertThat(first.lines())
                    .containsAll(second.lines()
                            .filter(line -> line.startsWith("name "))
                            .toList());

            String topic = first.replaceFirst("(?s).*output EventsArn = (\\S+).*", "$1");
            try (SluiceClient client =
                    SluiceClient.builder("127.0.0.1:" + ports.get(0)).build()) {
                for (int total : List.of(5, 50)) {
                    client.topics()
                            .publish(
                                    topic,
                                    TopicMessage.of("{\"total\": " + total + "}")
                                            .withAttribute("kind", MessageAttribute.text("order")));
                }
            }
            await().atMost(Cluster.HEALTHY_WITHIN)
                    .until(() -> handler.requests().size() >= 3);
            assertThat(handler.requests().stream()
                            .map(TestHandler.Request::body)
                            .filter(body -> body.contains("aws:sqs")))
                    .singleElement()
                    .asString()
                    .contains("total\\\": 50}")
                    .doesNotContain("total\\\": 5}");
        }
    }

    @Test
    void aRenamedEventLeavesNoFilterBehindThatDeletesMessages() throws IOException {
        String template = """
                Resources:
                  Q: {Type: 'AWS::SQS::Queue'}
                  F: {Type: 'AWS::Serverless::Function', Properties: {Events: {%s}}}
                """;
        String filtered = "Old: {Type: SQS, Properties: {Queue: !GetAtt Q.Arn,"
                + " FilterCriteria: {Filters: [{Pattern: '{\"body\": {\"a\": [1]}}'}]}}}";
        Path file = folder.resolve("s.yaml");
        String[] apply = {"apply", file.toString(), "--function", "F=http://127.0.0.1:" + ports.get(2)};
        startDev();
        Files.writeString(file, template.formatted(filtered));
        sluice(apply);
        assertThat(sluice(apply)).contains("nothing to change");

        Files.writeString(file, template.formatted(""));
        assertThat(sluice(apply)).contains("also has the pipe s-FOld, which deletes");
        Files.writeString(file, template.formatted("New: {Type: SQS, Properties: {Queue: !GetAtt Q.Arn}}"));
        assertThatThrownBy(() -> sluice(apply)).hasMessageContaining("first run: sluice queue pipe delete s-Q s-FOld");

        sluice("queue", "pipe", "delete", "s-Q", "s-FOld");
        assertThat(sluice(apply)).contains("create pipe s-FNew");
        Files.writeString(file, template.formatted(filtered));
        assertThatThrownBy(() -> sluice(apply)).hasMessageContaining("the filter of s-FOld would delete its messages");
    }

    private void startDev(Object... more) throws IOException {
        start(
                Map.of(),
                Stream.concat(
                                Stream.of(
                                        Tools.EXAMPLES.resolveSibling("sluice"),
                                        "--data",
                                        folder,
                                        "dev",
                                        "--grpc-port",
                                        ports.get(0),
                                        "--port",
                                        ports.get(1)),
                                Stream.of(more))
                        .toArray());
        await().atMost(Cluster.HEALTHY_WITHIN)
                .untilAsserted(() -> assertThat(log()).contains("Ready."));
    }

    private void start(Map<String, String> variables, Object... words) throws IOException {
        processes.add(Tools.command("http://127.0.0.1:" + ports.get(1), variables, words)
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile()))
                .start());
    }

    private String log() throws IOException {
        return Files.readString(folder.resolve("log"));
    }

    private String sluice(String... words) {
        StringWriter printed = new StringWriter();
        PrintWriter out = new PrintWriter(printed, true);
        int code = Main.run(Map.of("SLUICE_ENDPOINTS", "127.0.0.1:" + ports.get(0)), out, out, words);
        assertThat(code).as(printed.toString()).isZero();
        return printed.toString();
    }
}
