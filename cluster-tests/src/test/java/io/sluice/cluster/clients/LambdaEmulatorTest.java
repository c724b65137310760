package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.client.HttpHandler;
import io.sluice.client.MessageAttribute;
import io.sluice.client.OutgoingMessage;
import io.sluice.client.OutgoingRecord;
import io.sluice.client.PipeClient;
import io.sluice.client.TopicMessage;
import io.sluice.cluster.harness.HandlerCluster;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Ports;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Unchanged handlers behind AWS's runtime interface emulator, and the example of the manual. */
@Tag("tools")
@Timeout(300)
final class LambdaEmulatorTest extends HandlerCluster {
    private final List<Process> processes = new ArrayList<>();

    @TempDir
    private Path folder;

    @AfterEach
    void endProcesses() {
        for (Process process : processes) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }

    @Test
    void onlyTheMessagesThatThrowBecomeDeadLetters() throws IOException {
        createWithDeadLetters("partial", 1);
        sendNumbers("partial", 1_000);

        pipe("partial", HttpHandler.at(emulator("partial"), emulator("partial")).withFormat("lambda"));

        assertThat(awaitDeadLetters("partial", 10))
                .containsExactlyInAnyOrderElementsOf(IntStream.range(0, 10)
                        .mapToObj(number -> 100 * number + ": the handler listed it in batchItemFailures")
                        .toList());
        assertThat(processes).allMatch(Process::isAlive);
    }

    @Test
    void aBatchThatThrowsExitsOrTimesOutIsNotDeleted() throws IOException {
        createWithDeadLetters("failing", 1);
        Stream.of("throw", "exit", "hang").forEach(body -> client.queues().send("failing", OutgoingMessage.of(body)));

        pipe(
                "failing",
                HttpHandler.at(emulator("misbehave")).withFormat("lambda").withBatchSize(1));

        List<String> dead = awaitDeadLetters("failing", 3);
        System.out.println(dead);
        assertThat(dead).hasSize(3).contains("throw: the handler threw: ValueError no such customer");
    }

    @Test
    void powertoolsParsesAllThreeEvents() throws IOException {
        client.queues().createQueue("direct");
        client.queues().createQueue("subscribed");
        client.topics().createTopic("published");
        client.topics().subscribe("published", "subscribed", Map.of());
        client.streams().createStream("streamed", 1);
        pipe("direct", HttpHandler.at(emulator("parse_any")).withFormat("lambda"));
        pipe("subscribed", HttpHandler.at(emulator("parse_any")).withFormat("lambda-sns"));
        client.pipes()
                .create(
                        PipeClient.Source.ofStream("streamed"),
                        PipeClient.Definition.toHandler(PIPE, HttpHandler.at(emulator("parse_any"))));

        client.queues()
                .send(
                        "direct",
                        OutgoingMessage.of("a message")
                                .withAttribute("text", MessageAttribute.text("t"))
                                .withAttribute("bytes", MessageAttribute.binary(ByteBuffer.allocate(1))));
        client.topics().publish("published", TopicMessage.of("a notification"));
        client.streams().put("streamed", OutgoingRecord.of("key", "a record"));

        eventually()
                .untilAsserted(() -> assertThat(folder.resolve("log"))
                        .content()
                        .contains("parsed a message", "parsed a notification", "parsed b'a record'"));
    }

    @Test
    void theExampleHandlesOneMessageAndExplainsTheOther() throws IOException {
        int port = Ports.free(1).get(0);
        Path file = Files.writeString(
                folder.resolve("resources.yaml"),
                Files.readString(Tools.EXAMPLES.resolve("handler/resources.yaml"))
                        .replace("8080", Integer.toString(port)));
        Operator operator = new Operator(cluster);
        operator.run("apply " + file);
        start(new ProcessBuilder("python3", Tools.EXAMPLES + "/handler/handler.py", Integer.toString(port)));

        operator.run("send emails {\"to\":\"ops@example.com\"}");
        operator.run("send emails nonsense");

        assertThat(awaitDeadLetters("emails", 1))
                .singleElement()
                .asString()
                .matches("nonsense: .* 422: the message names no recipient");
        assertThat(folder.resolve("log")).content().containsOnlyOnce("sent to ops@example.com");
        assertThat(operator.run("apply " + file)).contains("nothing to change");
        // The queues of other tests may have settings that no file can hold.
        Operator.Ended export = operator.execute("export");
        assertThat(export.err()).doesNotContain("emails");
        assertThat(export.exitCode()).isEqualTo(export.err().contains("left out") ? 4 : 0);
        Files.writeString(file, export.out());
        assertThat(file).content().contains("concurrency: 4");
        assertThat(operator.run("apply " + file)).contains("nothing to change");
    }

    /** Starts an emulator for one function of {@code lambda_handlers.py}, and returns its URL. */
    private String emulator(String function) throws IOException {
        List<Integer> ports = Ports.free(2);
        start(Tools.command(
                cluster.httpAddress(cluster.node(1)),
                Map.of(
                        "PYTHONPATH",
                                Tools.path("lambda") + ":"
                                        + ForeignClient.root().resolve("src/test/python"),
                        "PYTHONDONTWRITEBYTECODE", "1",
                        "AWS_LAMBDA_FUNCTION_TIMEOUT", "10"),
                Tools.path("aws-lambda-rie"),
                "--runtime-interface-emulator-address=127.0.0.1:" + ports.get(0),
                "--runtime-api-address=127.0.0.1:" + ports.get(1),
                "/usr/bin/env",
                "python3",
                "-m",
                "awslambdaric",
                "lambda_handlers." + function));
        return "http://127.0.0.1:" + ports.get(0) + "/2015-03-31/functions/function/invocations";
    }

    private void start(ProcessBuilder command) throws IOException {
        processes.add(command.redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile()))
                .start());
    }
}
