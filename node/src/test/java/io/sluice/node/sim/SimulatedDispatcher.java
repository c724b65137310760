package io.sluice.node.sim;

import io.sluice.node.command.Command;
import io.sluice.node.command.Entry;
import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.TabletQuery;
import io.sluice.node.command.TabletReply;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Carries parcels of one tablet to another and never believes that it is the only one: several work
 * at a time, as those of a former and a new leader may. It reads, brings and settles with pauses at bad
 * times, so that what it brings may long be settled.
 */
final class SimulatedDispatcher {
    private static final int TIMEOUT_MILLIS = 700;
    private static final int IDLE_MILLIS_MIN = 20;
    private static final int IDLE_MILLIS_MAX = 3_000;

    private final TabletId home;
    private final TabletId to;
    private final Map<TabletId, SimulatedCluster> clusters;
    private final DeterministicTasks tasks;
    private final SeededRandom random;
    private final Heirs replacements;
    private int idleMillis = IDLE_MILLIS_MIN;
    private boolean ended;

    SimulatedDispatcher(
            TabletId home,
            TabletId to,
            Map<TabletId, SimulatedCluster> clusters,
            DeterministicTasks tasks,
            SeededRandom random,
            Heirs replacements) {
        this.home = home;
        this.to = to;
        this.clusters = clusters;
        this.tasks = tasks;
        this.random = random;
        this.replacements = replacements;
    }

    /** Who has the name of a queue that refuses, as far as the catalog says at that moment. */
    @FunctionalInterface
    interface Heirs {
        Optional<QueueCommand.Destination> of(ResourceId queue);
    }

    void begin() {
        tasks.after(random.below(200), this::read);
    }

    void end() {
        ended = true;
    }

    private void read() {
        if (ended) {
            return;
        }
        Optional<TabletReply.OutboxBatch> found = of(home).leader()
                .map(leader -> (TabletReply.OutboxBatch)
                        leader.query(new TabletQuery.Outbox(to, 1 + random.below(5), 1_000), tasks.nowMillis()))
                .filter(messages -> !messages.messages().isEmpty());
        if (found.isEmpty()) {
            idleMillis = Math.min(IDLE_MILLIS_MAX, 2 * idleMillis);
            tasks.after(random.below(idleMillis), this::read);
        } else {
            idleMillis = IDLE_MILLIS_MIN;
            tasks.after(random.percent(5) ? random.below(4_000) : random.below(20), () -> bring(found.get()));
        }
    }

    private void bring(TabletReply.OutboxBatch batch) {
        if (to.equals(TabletId.CATALOG)) {
            // The catalog takes whatever it is told, and has no queues.
            List<Long> refused = new ArrayList<>();
            for (int i = 0; i < batch.messages().size(); i++) {
                if (batch.messages().get(i) instanceof OutboxMessage.Message) {
                    refused.add(batch.first() + i);
                }
            }
            settle(batch, new TabletReply.Accepted(refused));
            return;
        }
        TabletCommand.Accept accept = new TabletCommand.Accept(home, batch.first(), batch.messages());
        propose(to, accept, reply -> settle(batch, (TabletReply.Accepted) reply));
    }

    private void settle(TabletReply.OutboxBatch batch, TabletReply.Accepted accepted) {
        propose(
                home,
                new TabletCommand.Settle(
                        to,
                        batch.first(),
                        batch.messages().size(),
                        accepted.refused(),
                        replacements(batch, accepted.refused())),
                reply -> read());
    }

    private List<TabletCommand.Replacement> replacements(TabletReply.OutboxBatch batch, List<Long> refused) {
        List<TabletCommand.Replacement> found = new ArrayList<>();
        for (long sequence : refused) {
            OutboxMessage.Message message =
                    (OutboxMessage.Message) batch.messages().get((int) (sequence - batch.first()));
            replacements
                    .of(message.to())
                    .ifPresent(replacement -> found.add(
                            new TabletCommand.Replacement(sequence, replacement.queue(), replacement.tablet())));
        }
        return found;
    }

    /** Proposes, perhaps twice; looks again when no answer comes. */
    private void propose(TabletId tablet, Command command, Consumer<Reply> then) {
        boolean[] done = {false};
        Entry.Item item = new Entry.Item(RequestId.NONE, command);
        Consumer<Reply> once = reply -> {
            if (!done[0]) {
                done[0] = true;
                tasks.after(random.below(20), () -> then.accept(reply));
            }
        };
        of(tablet).propose(item, once);
        if (random.percent(10)) {
            tasks.after(random.below(3_000), () -> of(tablet).propose(item, reply -> {}));
        }
        tasks.after(TIMEOUT_MILLIS, () -> {
            if (!done[0]) {
                done[0] = true;
                read();
            }
        });
    }

    private SimulatedCluster of(TabletId tablet) {
        return Optional.ofNullable(clusters.get(tablet)).orElseThrow();
    }
}
