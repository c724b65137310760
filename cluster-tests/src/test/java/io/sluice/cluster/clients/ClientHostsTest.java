package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.client.ReceivedMessage;
import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Ports;
import io.sluice.cluster.harness.Topics;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * The clients where programs really run, all behind one address of HAProxy, while each node dies in turn. Each service
 * stores what is posted to it in the queue of its name, and all but gunicorn's also run a worker that moves it on.
 */
@Tag("tools")
final class ClientHostsTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int POSTERS = 4;
    private static final int POSTS_PER_STEP = 100;

    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.ofThree();

    private final Cluster cluster = CLUSTER.get();
    private final List<Integer> ports = Ports.free(5);
    private final String balancer = "127.0.0.1:" + ports.get(0);
    private final List<Process> processes = new ArrayList<>();
    private final List<Service> services = new ArrayList<>();
    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();
    private volatile boolean posting = true;

    @AutoClose
    private final SluiceClient client = cluster.client();

    @AutoClose("shutdownNow")
    private final ExecutorService threads = Executors.newCachedThreadPool();

    private record Service(String queue, int port, Process process, List<String> accepted) {}

    @AfterEach
    void endProcesses() {
        for (Process process : processes) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }

    @Test
    @Timeout(600)
    void nothingIsLostOrStoredTwice(@TempDir Path bundles) throws Exception {
        startBalancer();
        startServices(bundles);
        List<Future<?>> posters = new ArrayList<>();
        for (Service service : services) {
            await(service.queue())
                    .atMost(PATIENCE)
                    .ignoreException(ConnectException.class)
                    .until(() -> post(service, "first"));
            IntStream.range(0, POSTERS)
                    .forEach(poster -> posters.add(threads.submit(() -> keepPosting(service, poster))));
        }

        for (NodeProcess node : cluster.nodes()) {
            awaitPosts(posters);
            node.kill();
            awaitPosts(posters);
            node.start();
            cluster.awaitLed();
        }
        posting = false;
        for (Future<?> poster : posters) {
            poster.get();
        }
        services.forEach(service -> service.process().destroy());

        for (Service service : services) {
            assertThat(service.process().onExit()).succeedsWithin(PATIENCE);
            // Uvicorn ends by raising the signal again.
            assertThat(service.process().exitValue())
                    .as(Files.readString(log(service.queue())))
                    .isIn(0, service.queue().equals("fastapi") ? 143 : 0);
            check(service);
        }
    }

    /** A message whose acknowledgement was lost with a node may be in both queues; within a queue, nothing is twice. */
    private void check(Service service) {
        await().atMost(PATIENCE)
                .until(() -> client.queues()
                        .attributes(service.queue(), List.of("ApproximateNumberOfMessagesNotVisible"))
                        .containsValue("0"));
        List<String> left = drain(service.queue());
        List<String> moved = drain(service.queue() + "-done");
        System.out.println(service.queue() + ": " + service.accepted().size() + " accepted, " + moved.size()
                + " moved on, " + left.size() + " left");
        assertThat(left).as(service.queue()).doesNotHaveDuplicates();
        assertThat(moved).as(service.queue()).doesNotHaveDuplicates();
        assertThat(moved.isEmpty()).isEqualTo(service.queue().equals("gunicorn"));
        assertThat(Stream.concat(left.stream(), moved.stream()).collect(Collectors.toSet()))
                .as(service.queue())
                .isEqualTo(Set.copyOf(service.accepted()));
    }

    private List<String> drain(String queue) {
        return Topics.drain(client, queue).stream().map(ReceivedMessage::body).toList();
    }

    private void startBalancer() throws IOException {
        ProcessBuilder haproxy = new ProcessBuilder(
                "/usr/sbin/haproxy",
                "-f",
                Tools.EXAMPLES.resolve("haproxy-grpc.cfg").toString());
        haproxy.environment().put("LISTEN", balancer);
        for (int node = 0; node < 3; node++) {
            haproxy.environment()
                    .put("NODE" + (node + 1), cluster.endpoints().get(node).address());
        }
        start("haproxy", haproxy);
    }

    private void startServices(Path bundles) throws IOException {
        Path installed = ForeignClient.root().resolve("target/clients");
        Path bundle = bundles.resolve("service.cjs");
        Tools.output(new ProcessBuilder(
                Tools.path("node/node_modules/.bin/esbuild").toString(),
                installed.resolve("service.mjs").toString(),
                "--bundle",
                "--minify",
                "--platform=node",
                "--outfile=" + bundle));
        startService(
                "gunicorn",
                1,
                "python3",
                "-m",
                "gunicorn",
                "--preload",
                "--workers=4",
                "--timeout=100",
                "--bind=127.0.0.1:" + ports.get(1),
                "wsgi_service:app");
        startService(
                "fastapi",
                2,
                "python3",
                "-m",
                "uvicorn",
                "--no-access-log",
                "--port=" + ports.get(2),
                "asgi_service:app");
        startService("bundle", 3, "node", bundle.toString(), ports.get(3).toString(), "bundle");
        startService(
                "go", 4, installed.resolve("service").toString(), ports.get(4).toString(), "go");
    }

    private void startService(String queue, int number, String... words) throws IOException {
        client.queues().createQueue(queue);
        client.queues().createQueue(queue + "-done");
        ProcessBuilder command =
                new ProcessBuilder(words).directory(cluster.directory().toFile());
        String pythonPath = ForeignClient.root().resolve("target/clients") + ":" + Tools.path("web");
        command.environment().putAll(Map.of("SLUICE_ENDPOINTS", balancer, "QUEUE", queue, "PYTHONPATH", pythonPath));
        services.add(new Service(
                queue, ports.get(number), start(queue, command), Collections.synchronizedList(new ArrayList<>())));
    }

    private Process start(String name, ProcessBuilder command) throws IOException {
        Process process = command.redirectErrorStream(true)
                .redirectOutput(log(name).toFile())
                .start();
        processes.add(process);
        return process;
    }

    private Path log(String name) {
        return cluster.directory().resolve(name + ".out");
    }

    private boolean keepPosting(Service service, int poster) throws IOException, InterruptedException {
        for (int number = 0; posting; number++) {
            assertThat(post(service, poster + "-" + number)).as(service.queue()).isTrue();
            TimeUnit.MILLISECONDS.sleep(100);
        }
        return true;
    }

    private boolean post(Service service, String body) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + service.port()))
                .timeout(PATIENCE)
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode() == 200
                && service.accepted().add(body);
    }

    private void awaitPosts(List<Future<?>> posters) {
        List<Integer> before =
                services.stream().map(service -> service.accepted().size()).toList();
        await("further posts")
                .atMost(PATIENCE)
                .failFast(() -> {
                    for (Future<?> poster : posters) {
                        if (poster.isDone()) {
                            poster.get();
                        }
                    }
                })
                .until(() -> IntStream.range(0, services.size())
                        .allMatch(i -> services.get(i).accepted().size() >= before.get(i) + POSTS_PER_STEP));
    }
}
