package io.sluice.node.edge.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.node.command.QueueCommand;
import io.sluice.node.edge.queue.FakeRouter;
import io.sluice.node.raft.api.ProposeFailure;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An object store posts each event once, and waits only so long for the response. */
final class BucketPostsTest {
    private static final String PATH = "/bucket-events/queue/uploads";
    private static final String HOOK = """
            {"event_type": "create", "key": "/buckets/b/a", "message": {"new_entry": {"name": "a"}}}
            """;

    private final WireApi api = new WireApi();
    private final FakeRouter cluster = api.cluster();

    @BeforeEach
    void createQueue() throws Exception {
        api.json("CreateQueue", "{\"QueueName\": \"uploads\"}");
    }

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void anEventPassesLimitsAndOutlastsAnElection() throws Exception {
        cluster.failNext(ProposeFailure.unknown("no leader"));

        int status = api.send(api.request(PATH)
                        .POST(HttpRequest.BodyPublishers.ofString(HOOK))
                        .build())
                .statusCode();

        assertThat(status).isEqualTo(200);
        assertThat(cluster.executed(QueueCommand.Send.class))
                .hasSize(2)
                .allMatch(one -> ((QueueCommand.Send) one.command()).ignoresLimits());
    }

    @Test
    void anEventIsStoredAfterItsStoreHasHungUp() throws IOException {
        cluster.failAlways(QueueCommand.Send.class);
        try (Socket store = new Socket(InetAddress.getLoopbackAddress(), api.port())) {
            store.getOutputStream()
                    .write(("POST " + PATH + " HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + HOOK.length()
                                    + "\r\n\r\n" + HOOK)
                            .getBytes(StandardCharsets.US_ASCII));
            await().atMost(Duration.ofMinutes(1)).until(() -> attempts() > 0);
        }
        int earlier = attempts();

        await().atMost(Duration.ofMinutes(1)).until(() -> attempts() > earlier + 1);
        cluster.failNoMore();

        await().atMost(Duration.ofMinutes(1))
                .until(() -> api.json("ReceiveMessage", "{\"QueueUrl\": \"uploads\"}")
                        .body()
                        .contains("ObjectCreated"));
    }

    private int attempts() {
        return cluster.executed(QueueCommand.Send.class).size();
    }
}
