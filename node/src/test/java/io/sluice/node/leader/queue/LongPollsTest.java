package io.sluice.node.leader.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.cluster.peer.ForwardedCommand;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.command.codec.EntryCodec;
import io.sluice.node.leader.LeaderConfirmations;
import io.sluice.node.leader.ManualTimer;
import io.sluice.node.leader.OneTablet;
import io.sluice.node.machine.Effect;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.queue.ThrottleReason;
import io.sluice.node.model.quota.AccountState;
import io.sluice.node.model.quota.Quota;
import io.sluice.node.raft.api.PiggybackedReceive;
import io.sluice.node.raft.api.ProposeFailure;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class LongPollsTest {
    private static final ResourceId QUEUE = new ResourceId(7);

    private final ManualTimer timer = new ManualTimer();
    private final List<CompletableFuture<Reply>> proposed = new ArrayList<>();
    private final Map<ResourceId, AccountState> owners = new HashMap<>();
    private final AtomicInteger refusedByQuota = new AtomicInteger();
    private final LongPollLimit limit =
            new LongPollLimit(3, queue -> Optional.ofNullable(owners.get(queue)), refusedByQuota::incrementAndGet);
    private final LeaderConfirmations confirmations =
            new LeaderConfirmations(new OneTablet().context(new TabletId(1), Runnable::run));
    private final LongPolls longPolls = new LongPolls(
            level(0), timer::nowMillis, timer::nowMillis, timer, limit, confirmations, id -> false, call -> {
                CompletableFuture<Reply> reply = new CompletableFuture<>();
                proposed.add(reply);
                return reply;
            });

    private long calls;

    @Test
    void aPollThatWouldFindNothingIsNotProposed() throws Exception {
        CompletableFuture<Reply> brief = longPolls.enter(poll(10, 0), 10);
        CompletableFuture<Reply> patient = longPolls.enter(poll(10, 5_000), 10);

        assertThat(brief).isCompletedWithValue(received(0));
        assertThat(patient).isNotDone();
        timer.advance(5_000);
        assertThat(patient).isCompletedWithValue(received(0));
        assertThat(proposed).isEmpty();
    }

    @Test
    void pollsThatFindNoSeatOnTheNodeAreToldToComeAgain() throws Exception {
        LongPolls other = new LongPolls(
                level(0),
                timer::nowMillis,
                timer::nowMillis,
                timer,
                limit,
                confirmations,
                id -> false,
                call -> new CompletableFuture<>());
        CompletableFuture<Reply> first = longPolls.enter(poll(10, 5_000), 10);
        var unused = List.of(longPolls.enter(poll(10, 9_000), 10), other.enter(poll(10, 9_000), 10));

        for (LongPolls each : List.of(longPolls, other)) {
            assertThat(each.enter(poll(10, 5_000), 10).handle((reply, thrown) -> thrown))
                    .isCompletedWithValueMatching(thrown -> thrown instanceof ProposeFailure failure
                            && failure.kind() == ProposeFailure.Kind.OVERLOADED);
        }
        // Who goes away, gets something or is sent away makes room.
        timer.advance(5_000);
        assertThat(first).isCompletedWithValue(received(0));
        assertThat(other.enter(poll(10, 5_000), 10)).isNotDone();
        assertThat(limit.waiting()).isEqualTo(3);
        longPolls.update(level(10));
        assertThat(limit.waiting()).isEqualTo(2);
        other.close(ProposeFailure.unknown("the end"));
        assertThat(longPolls.enter(poll(10, 5_000), 10)).isNotDone();
    }

    @Test
    void anAccountAtItsQuotaOfPollsLeavesTheRestToOthers() throws Exception {
        OptionalLong unset = OptionalLong.empty();
        AccountState limited =
                new AccountState("111111111111", new Quota(unset, unset, OptionalLong.of(1), unset, unset), 0, 0, 0);
        CompletableFuture<Reply> beforeTheQuota = longPolls.enter(poll(10, 5_000), 10);
        owners.put(QUEUE, limited);
        LongPolls sameAccount = pollsOf(new ResourceId(8), limited);
        LongPolls otherAccount = pollsOf(new ResourceId(9), AccountState.unused("222222222222"));

        assertThat(longPolls.enter(poll(10, 9_000), 10)).isCompletedExceptionally();
        assertThat(sameAccount.enter(poll(10, 9_000), 10)).isCompletedExceptionally();
        assertThat(otherAccount.enter(poll(10, 9_000), 10)).isNotDone();
        assertThat(refusedByQuota).hasValue(2);

        timer.advance(5_000);
        assertThat(beforeTheQuota).isCompletedWithValue(received(0));
        assertThat(sameAccount.enter(poll(10, 9_000), 10)).isNotDone();
    }

    private LongPolls pollsOf(ResourceId queue, AccountState owner) {
        owners.put(queue, owner);
        return new LongPolls(
                new Effect.Level(queue, 0, false, Long.MAX_VALUE, 0),
                timer::nowMillis,
                timer::nowMillis,
                timer,
                limit,
                confirmations,
                id -> false,
                call -> new CompletableFuture<>());
    }

    @Test
    void aPollThatFindsNoSeatGetsWhatIsThereAllTheSame() {
        LongPolls other = new LongPolls(
                level(0),
                timer::nowMillis,
                timer::nowMillis,
                timer,
                limit,
                confirmations,
                id -> false,
                call -> new CompletableFuture<>());
        var unused = List.of(
                other.enter(poll(10, 9_000), 10), other.enter(poll(10, 9_000), 10), other.enter(poll(10, 9_000), 10));
        longPolls.update(level(15));

        CompletableFuture<Reply> first = longPolls.enter(poll(10, 5_000), 10);
        CompletableFuture<Reply> second = longPolls.enter(poll(10, 5_000), 10);
        CompletableFuture<Reply> third = longPolls.enter(poll(10, 5_000), 10);

        assertThat(proposed).hasSize(2);
        assertThat(third).as("all is spoken for").isCompletedExceptionally();
        proposed.get(0).complete(received(10));
        assertThat(first).isCompletedWithValue(received(10));
        // Somebody else was faster: it may not wait now either.
        proposed.get(1).complete(received(0));
        assertThat(second).isCompletedWithValue(received(0));
        assertThat(longPolls.hasParked()).isFalse();
    }

    @Test
    void aPollThatFindsNoSeatGetsWhatFallsDue() throws Exception {
        LongPolls other = new LongPolls(
                level(0),
                timer::nowMillis,
                timer::nowMillis,
                timer,
                limit,
                confirmations,
                id -> false,
                call -> new CompletableFuture<>());
        var unused = List.of(
                other.enter(poll(10, 9_000), 10), other.enter(poll(10, 9_000), 10), other.enter(poll(10, 9_000), 10));
        longPolls.update(new Effect.Level(QUEUE, 0, false, timer.nowMillis() + 1_000, 0));

        assertThat(longPolls.enter(poll(10, 5_000), 10)).isCompletedExceptionally();
        timer.advance(1_000);
        assertThat(longPolls.enter(poll(10, 5_000), 10)).isNotDone();
        assertThat(proposed).hasSize(1);
    }

    @Test
    void aPollThatGoesAwayEmptyIsToldWhy() throws Exception {
        longPolls.update(new Effect.Level(QUEUE, 0, false, Long.MAX_VALUE, 0, ThrottleReason.PAUSED));

        CompletableFuture<Reply> brief = longPolls.enter(poll(10, 0), 10);
        CompletableFuture<Reply> patient = longPolls.enter(poll(10, 5_000), 10);
        timer.advance(5_000);

        Reply expected = new QueueReply.Received(List.of(), ThrottleReason.PAUSED);
        assertThat(brief).isCompletedWithValue(expected);
        assertThat(patient).isCompletedWithValue(expected);
        assertThat(proposed).isEmpty();
    }

    @Test
    void asManyPollsAreLetThroughAsThereIsSomethingFor() {
        List<CompletableFuture<Reply>> polls = enter(3, 10);

        longPolls.update(level(15));

        assertThat(proposed).hasSize(2);
        longPolls.update(level(5));
        proposed.get(0).complete(received(10));
        assertThat(polls.get(0)).isCompletedWithValue(received(10));
        assertThat(proposed).hasSize(2);
        longPolls.update(level(15));
        assertThat(proposed).hasSize(3);
    }

    @Test
    void aPollThatFoundNothingAfterAllWaitsOnAtTheHead() {
        List<CompletableFuture<Reply>> polls = enter(2, 10);
        longPolls.update(level(1));

        longPolls.update(level(0));
        proposed.get(0).complete(received(0));

        assertThat(polls.get(0)).isNotDone();
        longPolls.update(level(1));
        proposed.get(1).complete(received(1));
        assertThat(polls.get(0)).isCompletedWithValue(received(1));
        assertThat(polls.get(1)).isNotDone();
    }

    @Test
    void pollsRideWithTheMessagesThatTheyWaitFor() {
        List<CompletableFuture<Reply>> polls = enter(3, 10);

        List<PiggybackedReceive> piggybackeds = longPolls.takePiggybacked(11, 100);

        assertThat(piggybackeds).hasSize(2);
        assertThat(proposed).isEmpty();
        // What the entry brought beyond the riders' share is for the third.
        longPolls.update(level(0));
        piggybackeds.get(0).answered().accept(received(10), null);
        piggybackeds.get(1).answered().accept(received(1), null);
        assertThat(polls.get(0)).isCompletedWithValue(received(10));
        assertThat(polls.get(1)).isCompletedWithValue(received(1));
        assertThat(polls.get(2)).isNotDone();
        assertThat(longPolls.hasParked()).isTrue();
    }

    @Test
    void noMorePollsRideThanMayJoinOneEntry() {
        List<CompletableFuture<Reply>> polls = enter(3, 1);

        assertThat(longPolls.takePiggybacked(3, 2)).hasSize(2);
        assertThat(polls).allSatisfy(poll -> assertThat(poll).isNotDone());
    }

    @Test
    void afterARideInVainPollsWaitForWhatIsThere() {
        List<CompletableFuture<Reply>> polls = enter(1, 10);

        longPolls.takePiggybacked(1, 100).get(0).answered().accept(received(0), null);

        assertThat(polls.get(0)).isNotDone();
        assertThat(longPolls.takePiggybacked(1, 100)).isEmpty();
        longPolls.update(level(1));
        longPolls.update(level(0));
        proposed.get(0).complete(received(1));
        assertThat(polls.get(0)).isCompletedWithValue(received(1));
        assertThat(enter(1, 10)).hasSize(1);
        assertThat(longPolls.takePiggybacked(1, 100)).hasSize(1);
    }

    @Test
    void aRiderWhoseEntryIsLostFailsAsItsEntryDoes() {
        List<CompletableFuture<Reply>> polls = enter(1, 10);
        ProposeFailure lost = ProposeFailure.notLeader("the lead was lost", Optional.empty());

        longPolls.takePiggybacked(1, 100).get(0).answered().accept(null, lost);

        assertThat(polls.get(0)).isCompletedExceptionally();
        assertThat(longPolls.hasParked()).isFalse();
    }

    @Test
    void aPollWhoseCallerIsGoneTakesNothing() {
        List<CompletableFuture<Reply>> polls = enter(1, 10);

        polls.get(0).cancel(false);

        assertThat(longPolls.hasParked()).isFalse();
        assertThat(longPolls.takePiggybacked(1, 100)).isEmpty();
        longPolls.update(level(1));
        assertThat(proposed).isEmpty();
    }

    @Test
    void aPollEndsWhenItsCallerHasGone() {
        ForwardedCommand call = poll(10, 20_000);
        CompletableFuture<Reply> poll = longPolls.enter(call, 10);

        call.callerGone().complete(null);

        assertThat(poll).isCompletedWithValue(received(0));
        assertThat(longPolls.hasParked()).isFalse();
        assertThat(longPolls.enter(call, 10)).isCompletedWithValue(received(0));
        longPolls.update(level(1));
        assertThat(proposed).isEmpty();
    }

    @Test
    void anEndedPollDoesNotDenyTheMessagesThatItLeaves() {
        ForwardedCommand call = poll(10, 20_000);
        call.callerGone().complete(null);
        longPolls.update(level(1));

        assertThat(longPolls.enter(call, 10)).isCompletedExceptionally();
        assertThat(proposed).isEmpty();
    }

    @Test
    void aPollThatIsInTheLogWhenItsCallerGoesStillSaysWhatItHasReceived() {
        ForwardedCommand first = poll(10, 20_000);
        ForwardedCommand second = poll(10, 20_000);
        List<CompletableFuture<Reply>> polls = List.of(longPolls.enter(first, 10), longPolls.enter(second, 10));
        longPolls.update(level(11));

        first.callerGone().complete(null);
        second.callerGone().complete(null);
        assertThat(polls).noneMatch(CompletableFuture::isDone);
        proposed.get(0).complete(received(10));
        proposed.get(1).complete(received(0));

        assertThat(polls.get(0)).isCompletedWithValue(received(10));
        assertThat(polls.get(1)).as("does not wait on").isCompletedWithValue(received(0));
    }

    @Test
    void theNewestAttemptOfARequestTakesThePlaceOfTheOneBefore() {
        CompletableFuture<Reply> lost = longPolls.enter(attempt(new RequestId(2, 1)), 10);
        CompletableFuture<Reply> again = longPolls.enter(attempt(new RequestId(2, 1)), 10);

        assertThat(lost).isCompletedWithValue(received(0));
        longPolls.update(level(1));
        assertThat(proposed).hasSize(1);
        proposed.get(0).complete(received(1));
        assertThat(again).isCompletedWithValue(received(1));
    }

    @Test
    void anAttemptAsksTheLogWhileTheOneBeforeIsOnItsWay() {
        CompletableFuture<Reply> lost = longPolls.enter(attempt(new RequestId(2, 1)), 10);
        PiggybackedReceive piggybacked = longPolls.takePiggybacked(1, 100).get(0);
        CompletableFuture<Reply> again = longPolls.enter(attempt(new RequestId(2, 1)), 10);

        assertThat(proposed).hasSize(1);
        piggybacked.answered().accept(received(0), null);
        assertThat(lost).as("only the newest waits on").isCompletedWithValue(received(0));
        proposed.get(0).complete(received(0));
        assertThat(again).isNotDone();
        assertThat(longPolls.hasParked()).isTrue();
    }

    @Test
    void closingEndsEveryPoll() {
        List<CompletableFuture<Reply>> polls = enter(2, 10);

        longPolls.close(ProposeFailure.notLeader("the lead has moved", Optional.empty()));

        assertThat(polls).allSatisfy(poll -> assertThat(poll).isCompletedExceptionally());
        assertThat(longPolls.enter(poll(1, 1_000), 1)).isCompletedExceptionally();
    }

    private List<CompletableFuture<Reply>> enter(int polls, int wanted) {
        List<CompletableFuture<Reply>> entered = new ArrayList<>();
        for (int i = 0; i < polls; i++) {
            entered.add(longPolls.enter(poll(wanted, 20_000), wanted));
        }
        return entered;
    }

    private ForwardedCommand poll(int wanted, long waitMillis) {
        return call(new RequestId(1, ++calls), wanted, waitMillis);
    }

    private static ForwardedCommand attempt(RequestId id) {
        return call(id, 10, 20_000);
    }

    private static ForwardedCommand call(RequestId id, int wanted, long waitMillis) {
        var command = new QueueCommand.Receive(QUEUE, wanted, OptionalLong.empty(), waitMillis > 0);
        long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        return new ForwardedCommand(
                id, command, new Bytes(EntryCodec.encodeItem(id, command)), deadlineNanos, OptionalLong.of(waitMillis));
    }

    private static Effect.Level level(long visible) {
        return new Effect.Level(QUEUE, visible, false, Long.MAX_VALUE, 0);
    }

    private static Reply received(int count) {
        return new QueueReply.Received(Collections.nCopies(count, new QueueReply.ReceivedOne(1, 1, 0, 0, Bytes.EMPTY)));
    }
}
