package io.sluice.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.node.command.Entry;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.model.Format;
import io.sluice.node.model.NodeId;
import io.sluice.node.raft.api.PiggybackedReceive;
import io.sluice.node.raft.api.ProposeFailure;
import io.sluice.node.raft.propose.Batch;
import io.sluice.node.raft.propose.LogClock;
import io.sluice.node.raft.propose.Proposer;
import io.sluice.node.raft.propose.TabletMeters;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftClientReply;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class TermStartTest {
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final List<String> heard = new ArrayList<>();
    private final Log log = new Log();
    private final TabletNotifier notifier =
            new TabletNotifier(TestCluster.TABLET, new SmallPartsTest.Ear(heard), tasks::add, this::startTerm);
    private final Proposer proposer = new Proposer(
            log,
            TestCluster.LIMITS,
            new LogClock(() -> 0, () -> 0),
            tasks::add,
            new TabletMeters(new SimpleMeterRegistry(), new NodeId("n1"), TestCluster.TABLET));
    private int format = Format.LOWEST_SERVED - 1;

    @Test
    void aServedFormatNeedsNoEntry() {
        format = Format.LOWEST_SERVED;
        win(3);

        assertThat(log.batches).isEmpty();
        assertThat(heard).containsExactly("ready 3");
    }

    @Test
    void aLowerFormatIsRaisedBeforeTheNodeLeads() {
        win(3);
        assertThat(notifier.leading()).isFalse();
        assertThat(log.batches.getFirst().entry().items())
                .map(Entry.Item::command)
                .containsExactly(new TabletCommand.RaiseFormat(Format.LOWEST_SERVED));

        applyLastEntry();

        assertThat(notifier.leading()).isTrue();
        assertThat(heard).containsExactly("ready 3");
    }

    @Test
    void aRaiseThatFailsIsRepeated() {
        win(3);
        log.answer.completeExceptionally(new IOException("the lead is being transferred"));
        runTasks();
        assertThat(log.batches).hasSize(2);
        assertThat(heard).isEmpty();

        applyLastEntry();

        assertThat(heard).containsExactly("ready 3");
    }

    @Test
    void aLostTermIsNeverServed() {
        win(3);
        notifier.lost(proposer::leadershipChanged);
        win(5);
        assertThat(log.batches).hasSize(2);

        applyLastEntry();

        assertThat(heard).containsExactly("ready 5");
    }

    private void startTerm(long term) {
        new TermStart(term, () -> format, notifier, proposer, log).run();
    }

    private void win(long term) {
        notifier.won(term);
        runTasks();
    }

    private void applyLastEntry() {
        format = Format.LOWEST_SERVED;
        log.batches.getLast().markApplied();
        proposer.replied(log.batches.getLast(), List.of(Reply.Done.DONE));
        runTasks();
    }

    private void runTasks() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    private final class Log implements Proposer.ProposalTarget {
        private final List<Batch> batches = new ArrayList<>();
        private CompletableFuture<RaftClientReply> answer = new CompletableFuture<>();

        @Override
        public @Nullable ProposeFailure refusal() {
            return notifier.proposes() ? null : ProposeFailure.notLeader("no term", Optional.empty());
        }

        @Override
        public List<PiggybackedReceive> piggybackedReceives(List<Entry.Item> entry) {
            return List.of();
        }

        @Override
        public CompletableFuture<RaftClientReply> append(Batch batch) {
            batches.add(batch);
            answer = new CompletableFuture<>();
            return answer;
        }

        @Override
        public void schedule(Runnable task, long delayNanos) {
            tasks.add(task);
        }
    }
}
