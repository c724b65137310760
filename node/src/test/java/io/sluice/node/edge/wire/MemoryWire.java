package io.sluice.node.edge.wire;

import com.linecorp.armeria.server.HttpService;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.node.api.access.Caller;
import io.sluice.node.api.encryption.PayloadCipher;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.edge.bucket.BucketRoute;
import io.sluice.node.edge.call.ApiMetrics;
import io.sluice.node.edge.call.AuditLog;
import io.sluice.node.edge.call.Authenticator;
import io.sluice.node.edge.call.CallDeadlines;
import io.sluice.node.edge.call.CallIds;
import io.sluice.node.edge.queue.Pauses;
import io.sluice.node.edge.queue.QueueEndpoint;
import io.sluice.node.edge.queue.TestRouters;
import io.sluice.node.edge.queue.message.Receipts;
import io.sluice.node.edge.queue.routing.QueueAddresses;
import io.sluice.node.edge.wire.shape.Models;
import io.sluice.node.edge.wire.sign.Verifier;
import io.sluice.node.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

/** What serves AWS's calls, upon a cluster in memory; for whatever port a test puts before it. */
public final class MemoryWire implements AutoCloseable {
    /** Of a request. */
    public static final int BODY_BYTES_MAX = 4 << 20;

    /** Of a request that is too large and read to its end all the same. */
    public static final int READ_BYTES_MAX = (int) BodyReader.READ_BYTES_MAX;

    private static final Caller ANYBODY = Caller.development("000000000000");
    private static final String SECRET = "00112233445566778899aabbccddeeff00112233445566778899aabbccddeeff";

    final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    final Router cluster = TestRouters.empty();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final WireEndpoint endpoint;
    private final JsonApi json;

    /** In development mode. */
    public MemoryWire() {
        this(Optional.empty(), List.of(), new Proxies(List.of()));
    }

    /** That takes what this lets pass, also serves these, and trusts such proxies. */
    MemoryWire(Optional<Verifier> verifier, List<WireEndpoint.Served> more, Proxies proxies) {
        QueueEndpoint queues = new QueueEndpoint(new QueueEndpoint.Parts(
                new NodeId("n1"),
                cluster,
                Authenticator.always(ANYBODY),
                new QueueAddresses("http://configured.example:4566", "us-east-1"),
                new Receipts(() -> Optional.of(SECRET)),
                new CallIds(new Random(1)),
                new CallDeadlines(Duration.ofSeconds(20), Duration.ofSeconds(10), Duration.ofSeconds(60)),
                node -> node.value() + ".example:4565",
                Pauses.KEPT,
                timer,
                System::currentTimeMillis,
                MemoryBudget.ofHeap(),
                new PayloadCipher(),
                AuditLog.Gate.OPEN));
        List<WireEndpoint.Served> services = new ArrayList<>();
        services.add(new WireEndpoint.Served(Models.sqs(), queues.bindService()));
        services.addAll(more);
        WireEndpoint.Parts parts = new WireEndpoint.Parts(
                services,
                new ApiMetrics(meters),
                new Random(2),
                "http",
                verifier,
                ANYBODY,
                proxies,
                BODY_BYTES_MAX,
                MemoryBudget.ofHeap());
        this.endpoint = new WireEndpoint(parts, "us-east-1");
        this.json = new JsonApi(List.of(queues.bindService()), Authenticator.always(ANYBODY), parts);
    }

    /** How many polls wait. */
    public int parked() {
        return TestRouters.parked(cluster);
    }

    /** The service itself. */
    public HttpService endpoint() {
        return endpoint;
    }

    HttpService bucketEvents() {
        return (context, request) -> json.serveBucketEvents(
                context,
                request,
                BucketRoute.of(context.path(), context.query()).orElseThrow(),
                "us-east-1");
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
