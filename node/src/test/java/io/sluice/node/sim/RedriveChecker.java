package io.sluice.node.sim;

import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.model.queue.MessageOrigin;
import io.sluice.node.model.queue.MessageSnapshot;
import io.sluice.node.model.queue.RedriveId;
import io.sluice.node.model.queue.RedriveSource;
import io.sluice.node.model.queue.browse.MoveState;
import io.sluice.node.model.queue.browse.Selection;
import io.sluice.node.sim.TabletRows.Placed;
import io.sluice.node.state.Keys;
import io.sluice.node.state.queue.MoveRow;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Judges redrives, what takes them back, and dead letters whose own time was over. It knows what each redrive was asked
 * for, and which messages were there when it began; how a redrive finds and moves them it does not know.
 */
final class RedriveChecker {
    private final Map<RedriveId, Begun> begun = new HashMap<>();
    private final Map<String, Placed> placed = new HashMap<>();
    private final Map<String, OutboxMessage.Message> sent = new HashMap<>();
    private final Map<List<Object>, Long> last = new HashMap<>();
    private final Set<String> takenBack = new HashSet<>();
    int redriven;
    int undone;
    int completed;
    int passes;

    /** A redrive that was asked for: what it picks, and the messages that it must not leave unless it says so. */
    private record Begun(Selection selection, Set<Keys.InResource> there) {}

    /** A redrive out of a queue has begun, in an entry before which these messages were there. */
    void begins(QueueCommand.StartMove command, long number, Optional<TabletRows> before) {
        command.picks().ifPresent(filter -> {
            Set<Keys.InResource> there = new HashSet<>();
            before.ifPresent(rows -> rows.messages.forEach((key, message) -> {
                if (key.resource().equals(command.queue()) && !message.history().isLimited()) {
                    there.add(key);
                }
            }));
            begun.put(
                    new RedriveId(command.queue(), number),
                    new Begun(filter.selection().orElseThrow(), there));
        });
    }

    /** What one tablet has after an entry. */
    void applied(TabletRows after, Optional<TabletRows> before) {
        begun.forEach((redrive, known) -> {
            if (after.states.containsKey(redrive.queue())) {
                known.there.retainAll(after.messages.keySet());
            }
        });
        after.moves.forEach((key, move) -> {
            Optional<MoveRow> was = before.flatMap(rows -> Optional.ofNullable(rows.moves.get(key)));
            passes += was.filter(one -> beginsAgain(one, move)).isPresent() ? 1 : 0;
            if (move.state() == MoveState.COMPLETED
                    && was.filter(one -> one.state() == MoveState.COMPLETED).isEmpty()) {
                ended(new RedriveId(key.resource(), key.number()), move, after);
            }
        });
        after.messages.forEach((key, message) -> placed.put(message.body(), message));
        after.outbox.stream()
                .filter(one -> before.isEmpty() || before.get().outbox.stream().noneMatch(one::equals))
                .forEach(one -> sent.put(one.body(), one.message()));
    }

    private static boolean beginsAgain(MoveRow before, MoveRow after) {
        return before.selection().isPresent()
                && after.selection()
                        .filter(one -> one.pass().notBeforeMillis()
                                > before.selection().orElseThrow().pass().notBeforeMillis())
                        .isPresent();
    }

    /** What a redrive has not passed over it has moved. */
    private void ended(RedriveId redrive, MoveRow move, TabletRows after) {
        Optional<Begun> known = Optional.ofNullable(begun.get(redrive));
        if (known.isEmpty() || move.selection().isEmpty()) {
            return;
        }
        completed++;
        if (move.selection().get().pass().passedOver() > 0) {
            return;
        }
        for (Keys.InResource key : known.get().there) {
            Placed message = Optional.ofNullable(after.messages.get(key)).orElseThrow();
            MessageOrigin identity = message.origin().orElseGet(() -> MessageOrigin.at(key.resource(), key.number()));
            Rule.REDRIVES.holds(
                    !known.get().selection.takes(identity, message.source(), message.leases()),
                    "a redrive that has ended moved what it was to: ",
                    redrive,
                    " ",
                    key,
                    " ",
                    message);
        }
    }

    /**
     * What came into a queue by a redrive, or back from one. True when it is a dead letter again as it was, so that its
     * identity is the one before.
     */
    boolean newlyPlaced(Keys.InResource key, Placed message, int receivesSince) {
        message.source().ifPresentOrElse(what -> brought(key, message, what), () -> {
            boolean byRedrive = Optional.ofNullable(sent.remove(message.body()))
                    .filter(parcel -> parcel.picked() && parcel.to().equals(key.resource()))
                    .isPresent();
            Rule.Q10_MOVE_CONSERVATION.holds(
                    !byRedrive || message.origin().isPresent(), "what a redrive brought can be taken back: ", message);
        });
        return comesBack(message, receivesSince);
    }

    private void brought(Keys.InResource key, Placed message, RedriveSource what) {
        redriven++;
        MessageSnapshot snapshot = what.snapshot();
        Optional.ofNullable(begun.get(what.by())).ifPresent(known -> {
            Rule.REDRIVES.holds(
                    known.selection.takes(snapshot.origin(), Optional.empty(), snapshot.receiveCount()),
                    "a redrive moves what it was asked to move: ",
                    known.selection,
                    " ",
                    snapshot);
        });
        Rule.Q10_MOVE_CONSERVATION.holds(
                Optional.ofNullable(placed.get(message.body()))
                        .flatMap(Placed::origin)
                        .filter(snapshot.origin()::equals)
                        .isPresent(),
                "what was redriven knows what it was: ",
                message);
        snapshot.place().ifPresent(place -> {
            List<Object> line = List.of(what.by(), key.resource(), place.group());
            long before = last.getOrDefault(line, 0L);
            Rule.F2_FIRST_IN_ORDER.holds(before < place.sequence(), "a redrive keeps the order of a group: ", message);
            last.put(line, place.sequence());
        });
    }

    private boolean comesBack(Placed message, int receivesSince) {
        Optional<Placed> was = Optional.ofNullable(placed.get(message.body()));
        Optional<MessageSnapshot> snapshot = was.flatMap(Placed::source).map(RedriveSource::snapshot);
        boolean same = snapshot.filter(one -> message.origin().equals(Optional.of(one.origin())))
                .isPresent();
        if (!same) {
            return false;
        }
        undone++;
        takenBack.add(message.body());
        Rule.Q10_MOVE_CONSERVATION.holds(
                was.orElseThrow().leases() == 0, "only what nobody has received is taken back: ", was.orElseThrow());
        Rule.Q10_MOVE_CONSERVATION.holds(
                message.leases() == snapshot.orElseThrow().receiveCount() + receivesSince,
                "it is the dead letter that it was: ",
                message,
                snapshot.orElseThrow());
        return true;
    }

    /** Whether a message was taken back once, so that it stands behind dead letters that were sent after it. */
    boolean wasTakenBack(String body) {
        return takenBack.contains(body);
    }
}
