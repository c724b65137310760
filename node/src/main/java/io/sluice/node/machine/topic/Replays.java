package io.sluice.node.machine.topic;

import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.part.Journal;
import io.sluice.node.model.Limits;
import io.sluice.node.model.topic.Replay;
import io.sluice.node.model.topic.SubscriptionVersion;
import io.sluice.node.state.Tx;
import io.sluice.node.state.topic.TopicTables;
import java.util.Optional;

/**
 * The progress of replays. A replay without an ending point gets its end when it is within one round of the newest
 * message; live messages apply from there, so there is neither a gap nor an overlap.
 */
record Replays(StoredTopic topic, ApplyContext context) {
    private static final long UNDECIDED = Long.MAX_VALUE;

    /** Replaces a subscription's replay by what its policy asks for, or returns a rejection and changes nothing. */
    Optional<Reply> restart(SubscriptionVersion version) {
        Tx tx = context.tx();
        if (version.attribute(SubscriptionVersion.REPLAY_POLICY).isEmpty()) {
            tx.delete(TopicTables.REPLAYS, topic.key(version.id()));
            return Optional.empty();
        }
        if (topic.settings().archiveMillis() == 0) {
            return Optional.of(new Reply.Rejected(RejectionCode.ARCHIVE_MISSING));
        }
        if (find(version.id()).isEmpty() && topic.replays(tx).size() >= Limits.REPLAYS_MAX) {
            return Optional.of(new Reply.Rejected(RejectionCode.TOO_MANY_REPLAYS));
        }
        Journal archive = topic.archive(tx);
        boolean resumes = version.replayUntilMillis() == Long.MAX_VALUE;
        long first = archive.seek(Math.max(
                version.replayFromMillis(),
                context.downtimes().before(context.nowMillis(), topic.settings().archiveMillis())));
        tx.put(
                TopicTables.REPLAYS,
                topic.key(version.id()),
                new Replay(
                        topic.state().revision(),
                        version.id(),
                        first,
                        resumes ? UNDECIDED : archive.seek(version.replayUntilMillis() + 1),
                        resumes));
        context.undelivered(topic.id());
        return Optional.empty();
    }

    void advance(TopicCommand.AdvanceReplay command) {
        find(command.subscription())
                .filter(replay -> replay.id() == command.replay())
                .ifPresent(replay -> {
                    long newest = topic.journal().next();
                    Journal archive = topic.archive(context.tx());
                    long next = Math.max(
                            Math.max(replay.next(), command.next()), archive.isEmpty() ? newest : archive.first());
                    long end = replay.end() == UNDECIDED && newest - next <= Limits.REPLAY_ROUND_MAX
                            ? newest
                            : replay.end();
                    if (next >= end) {
                        context.tx().delete(TopicTables.REPLAYS, topic.key(replay.subscription()));
                    } else {
                        context.tx()
                                .put(
                                        TopicTables.REPLAYS,
                                        topic.key(replay.subscription()),
                                        replay.withNext(next).withEnd(end));
                    }
                });
    }

    boolean isCatchingUp(long subscription) {
        return find(subscription).filter(replay -> replay.end() == UNDECIDED).isPresent();
    }

    private Optional<Replay> find(long subscription) {
        return context.tx().get(TopicTables.REPLAYS, topic.key(subscription));
    }
}
