package io.sluice.node.cluster.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.sluice.node.cluster.routing.ForwardedCalls;
import io.sluice.node.cluster.routing.LocalTablets;
import io.sluice.node.command.Query;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.command.codec.EntryCodec;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.NodeAddress;
import io.sluice.peer.v1.ForwardRequest;
import io.sluice.peer.v1.ForwardResponse;
import io.sluice.peer.v1.PeerServiceGrpc;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The leader learns from the node that forwards a poll that the caller has gone, and still answers. */
@Timeout(30)
final class ForwardedPollTest {
    private static final TabletId TABLET = new TabletId(1);

    private final Polls polls = new Polls(new LinkedBlockingQueue<>());
    private final Server server = NettyServerBuilder.forAddress(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .addService(new PeerServiceGrpc.PeerServiceImplBase() {
                @Override
                public StreamObserver<ForwardRequest> forward(StreamObserver<ForwardResponse> responses) {
                    return new ForwardedCalls(polls, (ServerCallStreamObserver<ForwardResponse>) responses);
                }
            })
            .build()
            .start();
    private final PeerChannel channel = new PeerChannel(
            new NodeAddress(
                    new NodeId("n2"), InetAddress.getLoopbackAddress().getHostAddress(), 0, 0, server.getPort()),
            Optional.empty());

    ForwardedPollTest() throws IOException {}

    /** A poll that has come to the leader. */
    private record Poll(ForwardedCommand call, CompletableFuture<Reply> reply) {}

    /** Polls that wait until the test answers them. */
    private record Polls(BlockingQueue<Poll> waiting) implements LocalTablets {
        @Override
        public boolean leads(TabletId tablet) {
            return true;
        }

        @Override
        public CompletableFuture<Reply> execute(TabletId tablet, ForwardedCommand call) {
            Poll poll = new Poll(call, new CompletableFuture<>());
            waiting.add(poll);
            return poll.reply();
        }

        @Override
        public CompletableFuture<Reply> query(TabletId tablet, Query query) {
            throw new UnsupportedOperationException();
        }
    }

    @AfterEach
    void stop() {
        channel.close();
        server.shutdownNow();
    }

    private static ForwardedCommand poll() {
        var command = new QueueCommand.Receive(new ResourceId(1), 10, OptionalLong.empty(), true);
        Bytes item = new Bytes(EntryCodec.encodeItem(RequestId.NONE, command));
        long deadlineNanos = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        return new ForwardedCommand(RequestId.NONE, command, item, deadlineNanos, OptionalLong.of(20_000));
    }

    @Test
    void whatTheLeaderHasReceivedForACallerWhoHasGoneStillComes() throws Exception {
        ForwardedCommand call = poll();
        CompletableFuture<Reply> reply = channel.execute(TABLET, call);
        Poll there = polls.waiting().take();

        call.callerGone().complete(null);

        await().until(there.call().callerGone()::isDone);
        assertThat(there.reply()).isNotDone();
        Reply received = new QueueReply.Received(List.of(new QueueReply.ReceivedOne(7, 1, 0, 0, Bytes.EMPTY)));
        there.reply().complete(received);
        assertThat(reply).succeedsWithin(Duration.ofSeconds(10)).isEqualTo(received);
    }

    @Test
    void aPollWhoseNodeIsCutOffIsDropped() throws Exception {
        var unused = channel.execute(TABLET, poll());
        Poll there = polls.waiting().take();

        channel.close();

        await().until(there.reply()::isCancelled);
        assertThat(there.call().callerGone()).as("that node asks again").isNotDone();
    }
}
