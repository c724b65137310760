package io.sluice.node.cluster.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.sluice.node.cluster.routing.ForwardedCalls;
import io.sluice.node.cluster.routing.LocalTablets;
import io.sluice.node.command.Query;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.Reply;
import io.sluice.node.command.codec.QueryCodec;
import io.sluice.node.command.codec.ReplyCodec;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.NodeAddress;
import io.sluice.node.raft.api.ProposeFailure;
import io.sluice.peer.v1.FailureKind;
import io.sluice.peer.v1.ForwardRequest;
import io.sluice.peer.v1.ForwardResponse;
import io.sluice.peer.v1.PeerServiceGrpc;
import io.sluice.record.v1.CommandRecord;
import io.sluice.record.v1.ItemRecord;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A call or a reply of a later release fails by itself: the stream goes on, and with it the calls of others. */
@Timeout(60)
final class LaterCallsTest {
    private static final TabletId TABLET = new TabletId(1);

    /** A record whose only field has a number that no release uses. */
    private static final ByteString LATER =
            ByteString.copyFrom(new byte[] {(byte) 0xfa, (byte) 0xff, (byte) 0xff, 0x7f, 0});

    private Optional<Server> server = Optional.empty();

    @AfterEach
    void stop() {
        server.ifPresent(Server::shutdownNow);
    }

    @Test
    void aCommandOrQueryOfALaterReleaseIsRefusedAndTheStreamGoesOn() throws Exception {
        NodeAddress address = serve(responses -> new ForwardedCalls(new Answering(), responses));
        try (PeerChannel channel = new PeerChannel(address, Optional.empty())) {
            List<ForwardResponse> heard = new CopyOnWriteArrayList<>();
            StreamObserver<ForwardRequest> calls =
                    channel.stub(TimeUnit.MINUTES.toMillis(1)).forward(new Hearing<>(heard));

            calls.onNext(request(1).setCommand(laterCommand()).build());
            calls.onNext(request(2).setQuery(LATER).build());
            calls.onNext(request(3).setQuery(peek()).build());

            await().atMost(20, TimeUnit.SECONDS).until(() -> heard.size() == 3);
            assertThat(heard.subList(0, 2))
                    .allSatisfy(response -> assertThat(response.getFailure().getKind())
                            .isEqualTo(FailureKind.FAILURE_KIND_NOT_UNDERSTOOD));
            assertThat(heard.get(2).hasReply()).isTrue();
        }
    }

    @Test
    void aReplyOfALaterReleaseFailsOnlyItsCall() throws Exception {
        CompletableFuture<ServerCallStreamObserver<ForwardResponse>> stream = new CompletableFuture<>();
        NodeAddress address = serve(responses -> {
            stream.complete(responses);
            return new Hearing<>(new CopyOnWriteArrayList<>());
        });
        try (PeerChannel channel = new PeerChannel(address, Optional.empty())) {
            long deadlineNanos = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
            Query query = new QueueQuery.Peek(new ResourceId(1));
            CompletableFuture<Reply> one = channel.query(TABLET, query, deadlineNanos);
            CompletableFuture<Reply> other = channel.query(TABLET, query, deadlineNanos);

            stream.join().onNext(reply(1, LATER));
            stream.join().onNext(reply(2, ByteString.copyFrom(ReplyCodec.encode(Reply.Done.DONE))));

            assertThat(other.get(20, TimeUnit.SECONDS)).isEqualTo(Reply.Done.DONE);
            assertThat(one.handle((reply, thrown) -> ((ProposeFailure) thrown).kind()))
                    .isCompletedWithValue(ProposeFailure.Kind.NOT_UNDERSTOOD);
        }
    }

    private static ForwardRequest.Builder request(long correlation) {
        return ForwardRequest.newBuilder()
                .setCorrelation(correlation)
                .setTablet(TABLET.value())
                .setTimeoutMillis(10_000);
    }

    private static ByteString peek() {
        return QueryCodec.encode(new QueueQuery.Peek(new ResourceId(1)));
    }

    private static ByteString laterCommand() throws IOException {
        return ItemRecord.newBuilder()
                .setCommand(CommandRecord.parseFrom(LATER))
                .build()
                .toByteString();
    }

    private static ForwardResponse reply(long correlation, ByteString bytes) {
        return ForwardResponse.newBuilder()
                .setCorrelation(correlation)
                .setReply(bytes)
                .build();
    }

    private NodeAddress serve(Function<ServerCallStreamObserver<ForwardResponse>, StreamObserver<ForwardRequest>> calls)
            throws IOException {
        Server started = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new PeerServiceGrpc.PeerServiceImplBase() {
                    @Override
                    public StreamObserver<ForwardRequest> forward(StreamObserver<ForwardResponse> responses) {
                        return calls.apply((ServerCallStreamObserver<ForwardResponse>) responses);
                    }
                })
                .build()
                .start();
        server = Optional.of(started);
        return new NodeAddress(
                new NodeId("n2"), InetAddress.getLoopbackAddress().getHostAddress(), 0, 0, started.getPort());
    }

    private record Hearing<T>(List<T> heard) implements StreamObserver<T> {
        @Override
        public void onNext(T value) {
            heard.add(value);
        }

        @Override
        public void onError(Throwable thrown) {}

        @Override
        public void onCompleted() {}
    }

    /** Answers every call. */
    private static final class Answering implements LocalTablets {
        @Override
        public boolean leads(TabletId tablet) {
            return true;
        }

        @Override
        public CompletableFuture<Reply> execute(TabletId tablet, ForwardedCommand call) {
            return CompletableFuture.completedFuture(Reply.Done.DONE);
        }

        @Override
        public CompletableFuture<Reply> query(TabletId tablet, Query query) {
            return CompletableFuture.completedFuture(Reply.Done.DONE);
        }
    }
}
