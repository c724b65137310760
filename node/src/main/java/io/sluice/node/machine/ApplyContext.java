package io.sluice.node.machine;

import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.machine.part.Outbox;
import io.sluice.node.machine.relocation.Routes;
import io.sluice.node.machine.work.CleanupBudget;
import io.sluice.node.model.Downtimes;
import io.sluice.node.model.Format;
import io.sluice.node.model.Moment;
import io.sluice.node.model.Residence;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.queue.MessageOrigin;
import io.sluice.node.model.stream.ConsumerGroup;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.tablet.RouteRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** One log entry being applied: its time, its rows, and the effects it leaves for the leader. */
public final class ApplyContext {
    private final Moment moment;
    private final Tx tx;
    private final CleanupBudget cleanup;
    private final SortedMap<ResourceId, Effect> byResource = new TreeMap<>();
    private final SortedMap<ResourceId, Effect> moving = new TreeMap<>();
    private final SortedMap<ResourceId, Effect> idle = new TreeMap<>();
    private final SortedMap<ResourceId, Effect> scheduled = new TreeMap<>();
    private final SortedMap<TabletId, Effect> outgoing = new TreeMap<>();
    private final SortedMap<ResourceId, Effect> undelivered = new TreeMap<>();
    private final SortedMap<Keys.InResource, Effect> outbound = new TreeMap<>();
    private final SortedMap<Keys.InResource, Effect> shards = new TreeMap<>();
    private final List<Effect> groups = new ArrayList<>();
    private final SortedMap<ResourceName, Integer> droppedOutputs = new TreeMap<>();
    private final LocalDelivery local;
    private final List<ResourceName> changedNames = new ArrayList<>();
    private boolean catalogChanged;
    private final Downtimes downtimes;
    private int nextFormat;
    private Downtimes nextDowntimes;

    /** Delivers messages to the resources of this tablet. */
    interface LocalDelivery {
        /** False if this tablet does not have the message's resource. */
        boolean arrive(OutboxMessage message, TabletId from, ApplyContext context);
    }

    ApplyContext(Moment moment, Downtimes downtimes, Tx tx, LocalDelivery local) {
        this.downtimes = downtimes;
        this.nextDowntimes = downtimes;
        this.local = local;
        this.moment = moment;
        this.tx = tx;
        this.cleanup = new CleanupBudget(moment.format());
        this.nextFormat = moment.format();
    }

    public Moment moment() {
        return moment;
    }

    /** Log time in epoch milliseconds. */
    public long nowMillis() {
        return moment.millis();
    }

    public Downtimes downtimes() {
        return downtimes;
    }

    /** The time by which things expire, see {@link Downtimes}. */
    public long runningMillis() {
        return downtimes.runningMillis(moment.millis());
    }

    public Tx tx() {
        return tx;
    }

    public CleanupBudget cleanup() {
        return cleanup;
    }

    /** Reports how many messages a resource can deliver; the last report of an entry counts. */
    public void level(Effect.Level level) {
        byResource.put(level.resource(), level);
    }

    /** Reports when a resource needs its next sweep; the last report of an entry counts. */
    public void due(ResourceId resource, long millis) {
        byResource.put(resource, new Effect.Due(resource, millis));
    }

    public void unconfirmed(ResourceId resource, long millis) {
        byResource.put(resource, new Effect.Unconfirmed(resource, millis));
    }

    public void undelivered(ResourceId resource) {
        undelivered.put(resource, new Effect.Undelivered(resource));
    }

    public void outbound(ResourceId resource, long subscription) {
        outbound.put(new Keys.InResource(resource, subscription), new Effect.Outbound(resource, subscription));
    }

    public void shardChanged(ResourceId stream, int shard) {
        shards.put(new Keys.InResource(stream, shard), new Effect.ShardChanged(stream, shard));
    }

    public void groupChanged(ResourceId stream, ConsumerGroup group) {
        groups.add(new Effect.GroupChanged(stream, group));
    }

    public void gone(ResourceId resource) {
        byResource.put(resource, new Effect.Gone(resource));
        idle.remove(resource);
    }

    /** Reports the idle time of a queue; the last report of an entry counts. */
    public void idle(Effect.Idle time) {
        idle.put(time.resource(), time);
    }

    /**
     * Delivers a message within this entry if its resource is on this tablet, otherwise through the outbox. Returns
     * whether it has arrived already.
     */
    public boolean deliver(TabletId to, OutboxMessage.Routed message) {
        Routes routes = new Routes(tx, message);
        RouteRow.Leg assumed = new RouteRow.Leg(to, Residence.UNKNOWN, 0);
        return deliver(message, routes, routes.first(), routes.known().orElse(assumed));
    }

    /** Like {@link #deliver}, for a refused message: its resource has relocated, or another one has its name. */
    public boolean redirect(OutboxMessage.Routed message, TabletCommand.Replacement to) {
        Routes routes = new Routes(tx, message);
        if (!to.resource().equals(message.to())) {
            routes.left(message.residence(), true);
            return deliver(to.tablet(), message.to(to.resource()));
        }
        Optional<RouteRow.Leg> next = routes.after(message.residence());
        routes.left(message.residence(), true);
        return deliver(message, routes, next, new RouteRow.Leg(to.tablet(), to.residence(), 0));
    }

    private boolean deliver(
            OutboxMessage.Routed message, Routes routes, Optional<RouteRow.Leg> busy, RouteRow.Leg otherwise) {
        if (busy.isEmpty() && local.arrive(message.stored(), MessageOrigin.HERE, this)) {
            return true;
        }
        RouteRow.Leg leg = busy.orElse(otherwise);
        if (moment.format() >= Format.RELOCATIONS) {
            send(leg.tablet(), message.at(leg.residence()).stored());
            routes.entered(leg);
        } else {
            send(leg.tablet(), message.stored());
        }
        return false;
    }

    /** Puts a message for another tablet into the outbox and tells the leader. */
    public void send(TabletId to, OutboxMessage message) {
        Outbox.add(tx, to, message);
        outgoing(to);
    }

    /** Reports an output whose target was deleted before it arrived. */
    public void outputDropped(ResourceName target) {
        droppedOutputs.merge(target, 1, Integer::sum);
    }

    /** Reports that outbox messages wait for a tablet. */
    public void outgoing(TabletId to) {
        outgoing.put(to, new Effect.Outgoing(to));
    }

    /** Reports when the move out of a resource continues; the last report of an entry counts. */
    public void moving(ResourceId resource, long nextMillis) {
        moving.put(resource, new Effect.Moving(resource, nextMillis));
    }

    /** Whether this entry reported nothing about a move out of the resource. */
    public boolean isIdle(ResourceId resource) {
        return !moving.containsKey(resource);
    }

    /** Reports when the next schedule of a resource is due; the last report of an entry counts. */
    public void scheduled(ResourceId resource, long nextMillis) {
        scheduled.put(resource, new Effect.Scheduled(resource, nextMillis));
    }

    /** Reports that a name appeared in the catalog or left it. */
    public void catalogChanged(ResourceName name) {
        changedNames.add(name);
        catalogChanged();
    }

    public void catalogChanged() {
        catalogChanged = true;
    }

    /** Puts a later format into force from the next entry on. */
    void raiseFormat(int format) {
        nextFormat = format;
    }

    /** Puts downtimes into force from the next entry on, if they have a restore that the tablet does not know. */
    void learn(Downtimes told) {
        if (told.downtimes().size() > nextDowntimes.downtimes().size()) {
            nextDowntimes = told;
        }
    }

    Downtimes nextDowntimes() {
        return nextDowntimes;
    }

    int nextFormat() {
        return nextFormat;
    }

    List<Effect> effects() {
        List<Effect> effects = new ArrayList<>(byResource.values());
        effects.addAll(moving.values());
        effects.addAll(idle.values());
        effects.addAll(scheduled.values());
        effects.addAll(outgoing.values());
        effects.addAll(undelivered.values());
        effects.addAll(outbound.values());
        effects.addAll(shards.values());
        effects.addAll(groups);
        droppedOutputs.forEach((target, count) -> effects.add(new Effect.OutputsDropped(target, count)));
        if (catalogChanged) {
            effects.add(new Effect.CatalogChanged(List.copyOf(changedNames)));
        }
        return effects;
    }
}
