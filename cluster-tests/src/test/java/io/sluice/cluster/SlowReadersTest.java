package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.sluice.api.v1.GetRecordsRequest;
import io.sluice.api.v1.GetRecordsResponse;
import io.sluice.api.v1.GetShardIteratorRequest;
import io.sluice.api.v1.StreamServiceGrpc;
import io.sluice.client.OutgoingRecord;
import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.Metrics;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Readers of a stream that do not take their responses. */
@Tag("api")
final class SlowReadersTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared();

    private static final String STREAM = "slow-readers";
    private static final int RECORDS = 500;
    private static final int MIB = 1 << 20;

    /** Their responses of 2 MiB would be more than the direct memory of a node. */
    private static final int HANGING = 200;

    private final List<Status> hangingFailures = new CopyOnWriteArrayList<>();
    private final Cluster cluster = CLUSTER.get();
    private final StreamServiceGrpc.StreamServiceBlockingStub stub =
            StreamServiceGrpc.newBlockingStub(cluster.endpoints().get(0).channel());

    @AutoClose
    private final SluiceClient client = cluster.client();

    @AutoClose("shutdownNow")
    private final ManagedChannel hanging = NettyChannelBuilder.forTarget(
                    cluster.endpoints().get(0).address())
            .usePlaintext()
            .flowControlWindow(64 << 10)
            .build();

    @Test
    void theyTakeBoundedMemoryAndDoNotStopOthers() throws Exception {
        client.streams().createStream(STREAM, 1);
        client.streams().putAll(STREAM, Collections.nCopies(RECORDS, OutgoingRecord.of("k", "x".repeat(4_000))));
        GetRecordsRequest fromStart = request(stub.getShardIterator(GetShardIteratorRequest.newBuilder()
                        .setStreamName(STREAM)
                        .setShardId("shardId-000000000000")
                        .setShardIteratorType("TRIM_HORIZON")
                        .build())
                .getShardIterator());

        List<ClientCall<GetRecordsRequest, GetRecordsResponse>> calls = IntStream.range(0, HANGING)
                .mapToObj(any -> askAndHang(fromStart))
                .toList();
        await().atMost(Cluster.HEALTHY_WITHIN).until(() -> bufferedBytes() >= 64 * MIB);

        int read = 0;
        for (GetRecordsRequest next = fromStart; read < RECORDS; ) {
            GetRecordsResponse page = stub.getRecords(next);
            assertThat(page.getRecordsCount()).isBetween(1, 5);
            read += page.getRecordsCount();
            next = request(page.getNextShardIterator());
        }
        assertThat(bufferedBytes()).isLessThan(80 * MIB);
        assertThat(hangingFailures).isEmpty();

        hanging.shutdownNow();
        awaitNothingBuffered();
        // gRPC releases a response that has arrived whole only when it is asked for.
        calls.forEach(call -> call.request(1));
        assertThat(stub.getRecords(fromStart).getRecordsCount()).isEqualTo(RECORDS);
        assertThat(overHttp(fromStart)).hasSizeGreaterThan(2 * MIB);
        awaitNothingBuffered();
        client.streams().deleteStream(STREAM);
    }

    private ClientCall<GetRecordsRequest, GetRecordsResponse> askAndHang(GetRecordsRequest request) {
        ClientCall<GetRecordsRequest, GetRecordsResponse> call =
                hanging.newCall(StreamServiceGrpc.getGetRecordsMethod(), CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        if (!status.isOk()) {
                            hangingFailures.add(status);
                        }
                    }
                },
                new Metadata());
        call.sendMessage(request);
        call.halfClose();
        return call;
    }

    private String overHttp(GetRecordsRequest request) throws IOException, InterruptedException {
        HttpRequest post = HttpRequest.newBuilder(URI.create(cluster.httpAddress(cluster.node(1))))
                .version(HttpClient.Version.HTTP_1_1)
                .header("content-type", "application/x-amz-json-1.1")
                .header("x-amz-target", "Kinesis_20131202.GetRecords")
                .POST(HttpRequest.BodyPublishers.ofString("{\"ShardIterator\":\"" + request.getShardIterator() + "\"}"))
                .build();
        return HttpClient.newHttpClient()
                .send(post, HttpResponse.BodyHandlers.ofString())
                .body();
    }

    private void awaitNothingBuffered() {
        await().atMost(Cluster.HEALTHY_WITHIN).until(this::bufferedBytes, bytes -> bytes == 0);
    }

    private double bufferedBytes() throws InterruptedException {
        return Metrics.of(cluster).sum("sluice_stream_read_buffered_bytes");
    }

    private static GetRecordsRequest request(String iterator) {
        return GetRecordsRequest.newBuilder().setShardIterator(iterator).build();
    }
}
