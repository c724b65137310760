package io.sluice.node.sim;

import io.sluice.node.command.Entry;
import io.sluice.node.command.Query;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.model.Limits;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.browse.BrowseEntry;
import java.util.OptionalLong;

/**
 * Keeps moves going as a leader does, and worse: what a redrive's look has found is proposed late, by a leader that
 * leads no more, or twice.
 */
final class SimulatedMover {
    private final DeterministicTasks tasks;
    private final SeededRandom random;

    SimulatedMover(DeterministicTasks tasks, SeededRandom random) {
        this.tasks = tasks;
        this.random = random;
    }

    /** Goes a step on, if one is due. */
    void goOn(SimulatedCluster cluster, ResourceId queue) {
        cluster.propose(new Entry.Item(RequestId.NONE, new QueueCommand.ContinueMove(queue)), reply -> {
            if (reply instanceof QueueReply.SelectiveMoveStep pick) {
                tasks.after(soon(), () -> read(cluster, queue, pick));
            }
        });
    }

    private int soon() {
        return random.percent(10) ? random.below(2_000) : random.below(30);
    }

    private void read(SimulatedCluster cluster, ResourceId queue, QueueReply.SelectiveMoveStep pick) {
        Query read = new QueueQuery.Browse(
                queue,
                pick.selection().filter(),
                pick.selection().cursor(),
                OptionalLong.empty(),
                pick.most(),
                Limits.MOVED_BYTES_PER_ENTRY_MAX,
                1 + random.below(20));
        cluster.leader()
                .map(leader -> leader.query(read, tasks.nowMillis()))
                .filter(QueueReply.Browsed.class::isInstance)
                .map(QueueReply.Browsed.class::cast)
                .ifPresent(seen -> tasks.after(soon(), () -> picked(cluster, queue, pick, seen)));
    }

    private void picked(
            SimulatedCluster cluster, ResourceId queue, QueueReply.SelectiveMoveStep pick, QueueReply.Browsed seen) {
        Entry.Item item = new Entry.Item(
                RequestId.NONE,
                new QueueCommand.MoveSelected(
                        queue,
                        pick.number(),
                        pick.selection().cursor(),
                        seen.messages().stream().map(BrowseEntry::sequence).toList(),
                        seen.next(),
                        seen.more(),
                        seen.scanned()));
        cluster.propose(item, reply -> {});
        if (random.percent(10)) {
            tasks.after(random.below(12_000), () -> cluster.propose(item, reply -> {}));
        }
    }
}
