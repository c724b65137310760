package io.sluice.cluster.pipes;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import io.sluice.client.HttpHandler;
import io.sluice.client.MessageAttribute;
import io.sluice.client.OutgoingMessage;
import io.sluice.client.PipeClient;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.HandlerCluster;
import io.sluice.cluster.harness.Metrics;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.StopSignal;
import io.sluice.cluster.harness.TestHandler;
import io.sluice.cluster.harness.TestHandler.Item;
import io.sluice.cluster.harness.TestHandler.Request;
import io.sluice.cluster.harness.TestHandler.Response;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("faults")
@Timeout(300)
final class QueueHandlersTest extends HandlerCluster {
    @Test
    void theConcurrencyHoldsForTheClusterAndADeathRepeatsOnlyTheRunningCalls() throws Exception {
        client.queues().createQueue("bound");
        sendNumbers("bound", 10_000);
        try (TestHandler handler = TestHandler.started(request -> Response.okAfter(Duration.ofMillis(40)))) {
            pipe("bound", HttpHandler.at(handler.url()).withFormat("lambda").withConcurrency(4));
            eventually().until(() -> handler.requests().size() > 300);
            NodeProcess owner = owner("bound");
            assertThat(handler.takePeak()).isEqualTo(4);

            owner.kill();
            awaitEmpty("bound");

            List<String> bodies = handler.items().stream().map(Item::text).toList();
            System.out.println("bound: " + (bodies.size() - 10_000) + " repeated");
            assertThat(Set.copyOf(bodies)).hasSize(10_000);
            assertThat(bodies).hasSizeLessThanOrEqualTo(10_000 + 4 * 10);
            assertThat(handler.takePeak()).isEqualTo(4);
        }
    }

    @Test
    void aNodeThatStopsFinishesItsCallsAndUsesUpNoAttempt() throws Exception {
        createWithDeadLetters("stopped", 1);
        sendNumbers("stopped", 300);
        try (TestHandler handler = TestHandler.started(request -> Response.okAfter(Duration.ofMillis(200)))) {
            pipe("stopped", HttpHandler.at(handler.url()).withConcurrency(4));
            eventually().until(() -> handler.requests().size() > 20);

            assertThat(owner("stopped").stop()).isTrue();

            assertThat(awaitDeadLetters("stopped", 0)).isEmpty();
            assertThat(handler.requests())
                    .hasSize(300)
                    .extracting(Request::body)
                    .doesNotHaveDuplicates();
            assertThat(handler.takePeak()).isEqualTo(4);
        }
    }

    @Test
    void aHandlerThatIsDownOrThrottlesUsesUpNoAttempt() throws Exception {
        createWithDeadLetters("down", 1);
        sendNumbers("down", 20);
        Queue<Integer> statuses = new ConcurrentLinkedQueue<>(List.of(200, 429, 200, 503, 502));
        try (TestHandler handler =
                new TestHandler(request -> new Response(Objects.requireNonNullElse(statuses.poll(), 200), ""))) {
            pipe("down", HttpHandler.at(handler.url()));
            eventually().until(() -> Metrics.of(cluster).sum("sluice_pipe_stuck_seconds", "source=\"down\"") > 10);
            assertThat(lastError(PipeClient.Source.ofQueue("down")))
                    .contains("is unreachable")
                    .doesNotContain("/jobs");

            handler.start();

            assertThat(awaitDeadLetters("down", 0)).isEmpty();
            assertThat(handler.requests())
                    .hasSize(23)
                    .allMatch(request -> "1".equals(request.headers().getFirst("X-Aws-Sqsd-Receive-Count")));
            eventually()
                    .until(() -> lastError(PipeClient.Source.ofQueue("down")).isEmpty());
        }
    }

    @Test
    void messagesThatAreAlwaysThrottledDoNotHoldUpTheOthers() throws IOException {
        createWithDeadLetters("refused", 1);
        sendNumbers("refused", 20);
        try (TestHandler handler = TestHandler.started(request -> new Response(
                request.items().stream().anyMatch(item -> item.text().matches("0|4|13")) ? 503 : 200, ""))) {
            pipe("refused", HttpHandler.at(handler.url()).withFormat("lambda"));

            eventually().until(() -> depth("refused") == 3);
            assertThat(depth("refused-dead")).isZero();
            client.queues().deleteQueue("refused");
        }
    }

    @Test
    void aCallThatOutlastsTheLeaseIsNotRepeatedAndOneThatOutlastsItsTimeoutFails() throws IOException {
        createWithDeadLetters("slow", 1);
        sendNumbers("slow", 2);
        try (TestHandler handler = TestHandler.started(
                request -> Response.okAfter(Duration.ofSeconds(request.body().equals("0") ? 25 : 60)))) {
            pipe("slow", HttpHandler.at(handler.url()).withConcurrency(3));

            assertThat(awaitDeadLetters("slow", 1))
                    .singleElement()
                    .asString()
                    .matches("1: .* did not answer within 30 s");
            assertThat(handler.requests()).hasSize(2);
        }
    }

    @Test
    void aPlainCallHasTheHeadersOfSqsdAndASignatureAndItsAnswerIsTheReason() throws IOException {
        createWithDeadLetters("plain", 0);
        String id = client.queues()
                .send(
                        "plain",
                        OutgoingMessage.of("grüße")
                                .withAttribute("kind", MessageAttribute.text("order"))
                                .withAttribute("lines", MessageAttribute.text("a\r\nInjected: b")))
                .messageId();
        try (TestHandler handler = TestHandler.started(request -> new Response(422, "no such\ncustomer"))) {
            pipe("plain", HttpHandler.at(handler.url()).withContentType("text/plain"));

            assertThat(awaitDeadLetters("plain", 1))
                    .singleElement()
                    .asString()
                    .matches("grüße: .* answered 422: no such customer");
            var headers = handler.requests().get(0).headers();
            assertThat(Stream.of("X-Aws-Sqsd-Msgid", "X-Aws-Sqsd-Queue", "X-Aws-Sqsd-Attr-kind", "Content-Type")
                            .map(headers::getFirst))
                    .containsExactly(id, "plain", "order", "text/plain");
            assertThat(headers.keySet()).noneMatch(name -> name.matches("(?i).*(lines|injected)"));
            assertThat(headers.getFirst("X-Sluice-Attributes"))
                    .isEqualTo("{\"lines\":{\"stringValue\":\"a\\r\\nInjected: b\",\"dataType\":\"String\"}}");
            String secret = client.pipes()
                    .signingSecret(PipeClient.Source.ofQueue("plain"), PIPE)
                    .orElseThrow();
            byte[] signature = Hashing.hmacSha256(Base64.getDecoder().decode(secret.substring("whsec_".length())))
                    .hashString(id + "." + headers.getFirst("webhook-timestamp") + ".grüße", StandardCharsets.UTF_8)
                    .asBytes();
            assertThat(headers.getFirst("webhook-signature"))
                    .isEqualTo("v1," + Base64.getEncoder().encodeToString(signature));
        }
    }

    @Test
    void aWindowFillsABatchAndLargeMessagesAreSpreadOverEvents() throws IOException {
        createWithDeadLetters("window", 1);
        try (TestHandler handler = TestHandler.started(request -> Response.OK)) {
            pipe(
                    "window",
                    HttpHandler.at(handler.url())
                            .withFormat("lambda")
                            .withBatchSize(30)
                            .withWindow(Duration.ofSeconds(8)));
            sendNumbers("window", 35);
            awaitEmpty("window");
            assertThat(handler.requests())
                    .extracting(request -> request.items().size())
                    .containsExactly(30, 5);

            IntStream.range(0, 20)
                    .forEach(number ->
                            client.queues().send("window", OutgoingMessage.of("\"".repeat(1_000_000) + number)));

            assertThat(awaitDeadLetters("window", 0)).isEmpty();
            assertThat(handler.items().size()).isEqualTo(55);
            assertThat(handler.requests().stream().map(request -> request.body().length()))
                    .allMatch(bytes -> bytes <= 6 << 20);
        }
    }

    @Test
    void aPipeIsPausedChangedResumedAndDeletedWithItsQueue() throws Exception {
        createWithDeadLetters("changed", 1);
        Operator operator = new Operator(cluster);
        try (TestHandler first = TestHandler.started(request -> Response.okAfter(Duration.ofSeconds(4)));
                TestHandler second = TestHandler.started(
                        request -> first.running() == 0 ? Response.OK : new Response(500, "two at once"))) {
            operator.run("queue pipe create changed p --url " + first.url());
            sendNumbers("changed", 10);
            eventually().until(() -> first.running() == 1);
            operator.run("queue pipe set changed p --url " + second.url());
            assertThat(awaitDeadLetters("changed", 0)).isEmpty();
            assertThat(first.requests().size() + second.requests().size()).isEqualTo(10);
            assertThat(second.requests()).isNotEmpty();

            operator.run("queue pipe pause changed p");
            new StopSignal().within(Duration.ofSeconds(4));
            sendNumbers("changed", 10);
            Awaitility.await()
                    .during(Duration.ofSeconds(3))
                    .atMost(Cluster.HEALTHY_WITHIN)
                    .until(() -> depth("changed") == 10);
            assertThat(operator.run("queue pipe list changed")).contains(second.url(), "true");
            operator.run("queue pipe resume changed p");
            assertThat(awaitDeadLetters("changed", 0)).isEmpty();

            client.queues().deleteQueue("changed");
            eventually()
                    .until(() -> Metrics.of(cluster).labels().stream()
                            .noneMatch(labels -> labels.contains("source=\"changed\"")));
        }
    }

    @Test
    void aHundredHandlersThatHangDelayNoOtherPipe() throws IOException {
        client.queues().createQueue("hanging");
        client.queues().createQueue("healthy");
        try (TestHandler hanging = TestHandler.started(request -> Response.okAfter(Duration.ofMinutes(10)));
                TestHandler healthy = TestHandler.started(request -> Response.OK)) {
            for (int number = 0; number < 100; number++) {
                client.pipes()
                        .create(
                                PipeClient.Source.ofQueue("hanging"),
                                PipeClient.Definition.toHandler(
                                        "p" + number,
                                        HttpHandler.at(hanging.url()).withTimeout(Duration.ofMinutes(10))));
            }
            sendNumbers("hanging", 200);
            eventually().until(() -> hanging.running() == 100);

            pipe("healthy", HttpHandler.at(healthy.url()));
            sendNumbers("healthy", 200);
            awaitEmpty("healthy");

            assertThat(hanging.requests()).hasSize(100);
            client.queues().deleteQueue("hanging");
        }
    }

    @Test
    void callsThatHangHoldNoMemory() throws IOException {
        client.queues().createQueue("large");
        try (TestHandler handler = TestHandler.started(request -> Response.okAfter(Duration.ofMinutes(10)))) {
            pipe("large", HttpHandler.at(handler.url()).withConcurrency(100).withTimeout(Duration.ofMinutes(10)));

            // Three times these are more than a node's budget.
            IntStream.range(0, 80)
                    .forEach(number -> client.queues().send("large", OutgoingMessage.of("x".repeat(1_000_000))));

            eventually().until(() -> handler.running() == 80);
            client.queues().deleteQueue("large");
        }
    }

    @Test
    void aUrlThatFailsAtOnceDoesNotTakeTheMessagesOfASlowOne() throws IOException {
        createWithDeadLetters("uneven", 1);
        sendNumbers("uneven", 50);
        try (TestHandler slow = TestHandler.started(request -> Response.okAfter(Duration.ofMillis(200)));
                TestHandler broken = TestHandler.started(request -> new Response(500, ""))) {
            pipe("uneven", HttpHandler.at(slow.url(), broken.url()));

            assertThat(awaitDeadLetters("uneven", 1)).hasSizeLessThan(15);
        }
    }

    @Test
    void aSigningKeyIsGivenKeptAndReplaced(@TempDir Path directory) throws IOException {
        client.queues().createQueue("signed");
        Operator operator = new Operator(cluster);
        Path file = directory.resolve("key");
        String first = "whsec_" + "A".repeat(32);
        String second = "whsec_" + "B".repeat(32);

        Files.writeString(file, first + "\r\n");
        operator.run("queue pipe create signed p --url http://127.0.0.1:1/ --secret-file " + file);
        operator.run("queue pipe set signed p --concurrency 2");
        assertThat(operator.run("queue pipe secret signed p")).contains(first);

        Files.writeString(file, second);
        operator.run("queue pipe set signed p --secret-file " + file);
        assertThat(operator.run("queue pipe secret signed p")).contains(second);

        Files.writeString(file, "whsec_short");
        assertThat(operator.attempt("queue pipe set signed p --secret-file " + file)
                        .output())
                .contains("24 to 64 bytes");
    }

    @Test
    void aWrongPipeIsRefusedByName() {
        client.queues().createQueue("wrong");
        Operator operator = new Operator(cluster);
        Map<String, String> errors = Map.of(
                "--url http://127.0.0.2:1/",
                "internal address",
                "--url " + cluster.httpAddress(cluster.node(1)),
                "internal address",
                "--url ftp://127.0.0.1/",
                "begins with http",
                "--url http://user:secret@127.0.0.1:1/",
                "no user or password",
                "--url http://127.0.0.1:1/ --batch-size 10",
                "Only the format lambda",
                "--url http://127.0.0.1:1/ --concurrency 1001",
                "from 1 to 1000",
                "--url http://127.0.0.1:1/ --max-attempts 3",
                "RedrivePolicy",
                "--url http://127.0.0.1:1/ --filter {}",
                "Empty objects are not allowed",
                "other",
                "needs a handler");

        errors.forEach((options, error) -> assertThat(
                        operator.attempt("queue pipe create wrong p " + options).output())
                .contains(error));

        assertThat(client.pipes().list(PipeClient.Source.ofQueue("wrong"))).isEmpty();
        assertThat(operator.attempt("queue pipe pause wrong p").output()).contains("Pipe p of queue wrong");
    }

    /** The only node that has delivered something for the pipe of this queue. */
    private NodeProcess owner(String queue) throws InterruptedException {
        Metrics metrics = Metrics.of(cluster);
        List<NodeProcess> owners = cluster.nodes().stream()
                .filter(node ->
                        metrics.sum("sluice_pipe_items_total", "source=\"" + queue + "\"", "node=\"" + node.id() + "\"")
                                > 0)
                .toList();
        assertThat(owners).hasSize(1);
        return owners.get(0);
    }
}
