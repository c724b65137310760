package io.sluice.node.state.queue;

import io.sluice.codegen.Proto;
import io.sluice.node.command.QueueCommand.Destination;
import io.sluice.node.model.Creator;
import io.sluice.node.model.Limits;
import io.sluice.node.model.queue.browse.MoveState;
import io.sluice.node.model.queue.browse.SelectiveMove;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A task that moves messages out of a queue.
 *
 * @param failure reason of the failure; empty if it did not fail
 * @param selection filter and progress of a selective move; absent if it takes every message
 */
public record MoveRow(
        MoveState state,
        @Proto(inline = true) Terms terms,
        @Proto(inline = true) Progress progress,
        String failure,
        @Proto("picking") Optional<SelectiveMove> selection) {
    /**
     * Parameters of the request.
     *
     * @param destination absent if each message returns to the queue that it is a dead letter of
     * @param perSecond requested maximum rate; 0 if not given
     * @param toMove number of visible messages at the start, which is the most it moves
     * @param discards whether it deletes its messages instead of moving them
     */
    public record Terms(
            Optional<Destination> destination,
            int perSecond,
            long startedMillis,
            long toMove,
            Optional<Creator> creator,
            boolean discards) {}

    /**
     * Progress of the task.
     *
     * @param moved messages that have arrived
     * @param underWay messages in the outbox that the target tablet has not yet accepted
     * @param paidMillis log time until which the rate is used up
     * @param sources the queues to which it may return dead letters, see {@link #mayReturnTo}
     */
    public record Progress(long moved, long underWay, long paidMillis, List<String> sources) {}

    public static MoveRow begin(Terms terms, Optional<SelectiveMove> selection) {
        return new MoveRow(MoveState.RUNNING, terms, new Progress(0, 0, terms.startedMillis, List.of()), "", selection);
    }

    public Optional<Destination> destination() {
        return terms.destination;
    }

    public int perSecond() {
        return terms.perSecond;
    }

    public long startedMillis() {
        return terms.startedMillis;
    }

    public long toMove() {
        return terms.toMove;
    }

    public long moved() {
        return progress.moved;
    }

    public long underWay() {
        return progress.underWay;
    }

    public long paidMillis() {
        return progress.paidMillis;
    }

    public MoveRow in(MoveState other) {
        return new MoveRow(other, terms, progress, failure, selection);
    }

    public MoveRow failed(String why) {
        return new MoveRow(MoveState.FAILED, terms, progress, why, selection);
    }

    /** Copy with another destination. */
    public MoveRow to(Destination other) {
        Terms changed = new Terms(
                Optional.of(other), terms.perSecond, terms.startedMillis, terms.toMove, terms.creator, terms.discards);
        return new MoveRow(state, changed, progress, failure, selection);
    }

    /** Adds to the arrived messages and to those in the outbox. */
    public MoveRow counted(long arrived, long left, long paidUntilMillis) {
        Progress further =
                new Progress(progress.moved + arrived, progress.underWay + left, paidUntilMillis, progress.sources);
        return new MoveRow(state, terms, further, failure, selection);
    }

    /**
     * Whether a step may return a dead letter to its source. Only the leader can read that queue's policy, and it does
     * so before each step for the sources in this row. So a step that meets another source only adds it to the row.
     */
    public boolean mayReturnTo(String source) {
        return terms.creator.isEmpty() || terms.destination.isPresent() || progress.sources.contains(source);
    }

    /** Copy with a further source, which takes the place of the oldest if there are too many. */
    public MoveRow withSource(String source) {
        List<String> sources = Stream.concat(progress.sources.stream(), Stream.of(source))
                .skip(progress.sources.size() < Limits.MOVE_SOURCES_MAX ? 0 : 1)
                .toList();
        Progress further = new Progress(progress.moved, progress.underWay, progress.paidMillis, sources);
        return new MoveRow(state, terms, further, failure, selection);
    }

    public boolean isByExpression() {
        return selection.filter(SelectiveMove::isByExpression).isPresent();
    }

    /** Copy with this progress of the selection. */
    public MoveRow picking(SelectiveMove newPicking) {
        return new MoveRow(state, terms, progress, failure, Optional.of(newPicking));
    }

    /**
     * Number of messages that it may still take. For a selective move, the maximum of one entry until its scan is
     * complete.
     */
    public long left() {
        if (selection.isPresent()) {
            return selection.get().done() ? 0 : Limits.MOVED_PER_ENTRY_MAX;
        }
        return Math.max(0, terms.toMove - progress.moved - progress.underWay);
    }
}
