package io.sluice.node.machine.relocation;

import io.sluice.node.command.OutboxMessage;
import io.sluice.node.machine.part.Outbox;
import io.sluice.node.model.Limits;
import io.sluice.node.model.Residence;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.queue.QueueTables;
import io.sluice.node.state.tablet.RelocationTables;
import io.sluice.node.state.tablet.RouteRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Keeps the messages from one queue to another in order while the destination relocates. No message takes a shorter
 * way than one before it: a new message follows the oldest leg that has any, and a refused one goes on to the next leg.
 * A leg that has refused one message refuses the rest too, see {@link Residence}.
 */
public final class Routes {
    private final Tx tx;
    private final Keys.InResource key;
    private final List<RouteRow.Leg> legs;

    public Routes(Tx tx, OutboxMessage.Routed message) {
        this.tx = tx;
        this.key = key(message.from(), message.to());
        this.legs = new ArrayList<>(legs(tx, key));
    }

    /** Whether so many messages wait in the channel that a new one would take, that its sender should wait. */
    public static boolean isFull(View view, ResourceId from, ResourceId to, TabletId assumed) {
        List<RouteRow.Leg> legs = legs(view, key(from, to));
        return Outbox.waiting(view, legs.isEmpty() ? assumed : legs.getFirst().tablet()) >= Limits.OUTBOX_CHANNEL_MAX;
    }

    public static void drop(Tx tx, ResourceId from) {
        tx.deleteRange(RelocationTables.ROUTES, new Keys.InResource(from, 0), new Keys.InResource(from, -1L));
    }

    /** The leg that a new message must take, because earlier ones are still there. */
    public Optional<RouteRow.Leg> first() {
        return busy(0);
    }

    /** The leg that a message must take after it was refused at a residence, because earlier ones are still there. */
    public Optional<RouteRow.Leg> after(long residence) {
        return busy(indexOf(residence) + 1);
    }

    /** The address that the catalog gave last. */
    public Optional<RouteRow.Leg> known() {
        return legs.isEmpty() ? Optional.empty() : Optional.of(legs.getLast());
    }

    /** Counts a message that was put into the outbox with the address of this leg. */
    public void entered(RouteRow.Leg leg) {
        int index = indexOf(leg.residence());
        if (index < 0) {
            legs.add(new RouteRow.Leg(leg.tablet(), leg.residence(), 1));
        } else {
            legs.set(index, legs.get(index).plus(1));
        }
        store(true);
    }

    /** Counts a message that has left the outbox. An address that has refused one is not kept for later ones. */
    public void left(long residence, boolean refused) {
        int index = indexOf(residence);
        // A message of an earlier format was never counted.
        if (index >= 0 && legs.get(index).messages() > 0) {
            legs.set(index, legs.get(index).plus(-1));
            store(!refused || index < legs.size() - 1);
        }
    }

    private void store(boolean keepsAddress) {
        RouteRow.Leg last = legs.getLast();
        legs.removeIf(leg -> leg.messages() == 0);
        if (keepsAddress && last.messages() == 0 && last.residence() != Residence.UNKNOWN && hasSender()) {
            legs.add(last);
        }
        if (legs.isEmpty()) {
            tx.delete(RelocationTables.ROUTES, key);
        } else {
            tx.put(RelocationTables.ROUTES, key, new RouteRow(legs));
        }
    }

    /** The messages of a deleted queue are still delivered, and nobody would drop its row afterwards. */
    private boolean hasSender() {
        return tx.get(QueueTables.SETTINGS, new Keys.OfResource(key.resource())).isPresent();
    }

    private Optional<RouteRow.Leg> busy(int index) {
        return legs.stream().skip(index).findFirst().filter(leg -> leg.messages() > 0);
    }

    private int indexOf(long residence) {
        return legs.stream().map(RouteRow.Leg::residence).toList().indexOf(residence);
    }

    private static List<RouteRow.Leg> legs(View view, Keys.InResource key) {
        return view.get(RelocationTables.ROUTES, key).map(RouteRow::legs).orElse(List.of());
    }

    private static Keys.InResource key(ResourceId from, ResourceId to) {
        return new Keys.InResource(from, to.value());
    }
}
