package org.apache.ratis.server.impl;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.reflect.Reflection;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.impl.ReadIndexHeartbeats.AppendEntriesListener;
import org.apache.ratis.server.leader.LogAppender;
import org.junit.jupiter.api.Test;

/** The leader needs both followers for a majority. */
final class ReadIndexHeartbeatsTest {
    private static final long INDEX = 7;

    private final ReadIndexHeartbeats heartbeats = new ReadIndexHeartbeats();
    private final Follower first = new Follower("n2");
    private final Follower second = new Follower("n3");

    @Test
    void eachReadOfOneIndexNeedsItsOwnMajority() {
        for (int round = 0; round < 2; round++) {
            CompletableFuture<Long> read = read();
            assertThat(List.of(first, second)).allMatch(follower -> follower.triggered);
            first.reply(first.send(), AppendResult.SUCCESS);
            first.reply(first.send(), AppendResult.SUCCESS);
            second.reply(second.send(), AppendResult.NOT_LEADER);
            assertThat(read).isNotDone();

            second.reply(second.send(), AppendResult.SUCCESS);
            assertThat(read).isCompletedWithValue(INDEX);
        }
    }

    @Test
    void aRequestConfirmsOnlyTheReadsThatBeganBeforeIt() {
        CompletableFuture<Long> earlier = read();
        long between = first.send();
        CompletableFuture<Long> later = read();

        first.reply(between, AppendResult.SUCCESS);
        second.reply(second.send(), AppendResult.SUCCESS);

        assertThat(earlier).isCompletedWithValue(INDEX);
        assertThat(later).isNotDone();
    }

    @Test
    void aRestartedAppenderConfirmsAWaitingRead() {
        first.nextCallId = 1_000;
        CompletableFuture<Long> read = read();
        second.reply(second.send(), AppendResult.SUCCESS);
        Follower restarted = new Follower("n2");

        restarted.reply(restarted.send(), AppendResult.SUCCESS);
        assertThat(restarted.triggered).isTrue();
        restarted.reply(restarted.send(), AppendResult.SUCCESS);

        assertThat(read).isCompletedWithValue(INDEX);
    }

    @Test
    void aFollowerThatLacksEntriesConfirmsARead() {
        CompletableFuture<Long> read = read();

        first.reply(first.send(), AppendResult.SUCCESS);
        second.reply(second.send(), AppendResult.INCONSISTENCY);

        assertThat(read).isCompletedWithValue(INDEX);
    }

    @Test
    void aLateReplyToAReplacedAppenderConfirmsNothing() {
        Follower replaced = new Follower("n2");
        replaced.nextCallId = 1_000;
        long earlier = replaced.send();
        CompletableFuture<Long> read = read();

        second.reply(second.send(), AppendResult.SUCCESS);
        replaced.reply(earlier, AppendResult.SUCCESS);

        assertThat(read).isNotDone();
    }

    @Test
    void readsThatBeginDuringAHeartbeatShareTheNextOne() {
        long append = first.send();
        var unused = read();
        long heartbeat = first.send();
        List<CompletableFuture<Long>> later = List.of(read(), read());
        first.reply(append, AppendResult.SUCCESS);
        assertThat(first.triggered).isFalse();

        first.reply(heartbeat, AppendResult.SUCCESS);
        assertThat(first.triggered).isTrue();
        first.reply(first.send(), AppendResult.SUCCESS);
        second.reply(second.send(), AppendResult.SUCCESS);

        assertThat(later).allSatisfy(read -> assertThat(read).isCompletedWithValue(INDEX));
        assertThat(List.of(first, second)).noneMatch(follower -> follower.triggered);
    }

    @Test
    void aReadThatNoMajorityConfirmsFailsAndIsForgotten() {
        var unused = read();
        long heartbeat = first.send();
        CompletableFuture<Long> read = read();

        assertThat(read).failsWithin(Duration.ofSeconds(30)).withThrowableThat().withMessageContaining("no majority");

        first.reply(heartbeat, AppendResult.SUCCESS);
        assertThat(first.triggered).isFalse();
    }

    @Test
    void lostLeadershipFailsWaitingAndLaterReads() {
        CompletableFuture<Long> waiting = read();

        heartbeats.failListeners(new IOException("not the leader"));

        assertThat(waiting).isCompletedExceptionally();
        assertThat(read()).isCompletedExceptionally();
    }

    private CompletableFuture<Long> read() {
        return heartbeats
                .addAppendEntriesListener(
                        INDEX, index -> new AppendEntriesListener(index, List.of(first.appender, second.appender)))
                .getFuture();
    }

    private final class Follower {
        private final RaftPeerId id;
        private final LogAppender appender;
        private long nextCallId;
        private boolean triggered;

        Follower(String name) {
            id = RaftPeerId.valueOf(name);
            appender = Reflection.newProxy(LogAppender.class, (proxy, method, arguments) -> switch (method.getName()) {
                case "getFollowerId" -> id;
                case "getCallId" -> nextCallId;
                case "triggerHeartbeat" -> {
                    triggered = true;
                    yield null;
                }
                default -> method.invoke(this, arguments);
            });
        }

        long send() {
            triggered = false;
            return nextCallId++;
        }

        void reply(long callId, AppendResult result) {
            AppendEntriesReplyProto.Builder reply =
                    AppendEntriesReplyProto.newBuilder().setResult(result);
            reply.getServerReplyBuilder().setCallId(callId).setSuccess(result == AppendResult.SUCCESS);
            heartbeats.onAppendEntriesReply(
                    appender, reply.build(), confirmed -> confirmed.test(first.id) && confirmed.test(second.id));
        }
    }
}
