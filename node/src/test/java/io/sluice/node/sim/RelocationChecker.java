package io.sluice.node.sim;

import com.google.common.collect.Sets;
import io.sluice.node.command.Command;
import io.sluice.node.command.Entry;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.ScheduleCommand;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.TabletReply;
import io.sluice.node.machine.relocation.CopiedTables;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.Output;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.Relocation;
import io.sluice.node.model.queue.Deletion;
import io.sluice.node.model.queue.Receipt;
import io.sluice.node.sim.RelocationRows.Place;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Table;
import io.sluice.node.state.catalog.CatalogTables;
import io.sluice.node.state.catalog.ResourceRow;
import io.sluice.node.state.tablet.RelocationTables;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Follows each message through all tablets of a {@link RelocationSimulation}, entry by entry. */
final class RelocationChecker {
    private static final Reply ALL_TAKEN = new TabletReply.Accepted(List.of());

    private final RelocationCluster cluster;
    private final boolean fifo;
    private final Map<TabletId, RelocationRows> tablets = new TreeMap<>();

    /** The tablet that serves a queue, or else the one whose offer is open. */
    private final Map<ResourceId, TabletId> holders = new TreeMap<>();

    /** Queues whose deletion has begun. */
    final Set<ResourceId> deleted = new TreeSet<>();

    /** Outputs for the topic that have not reached it yet, with the queues that it will deliver them to. */
    final Map<Integer, ResourceId> subscribers = new HashMap<>();

    /** Messages that the topic has acknowledged and not delivered yet, with their queues. */
    private final Map<Integer, ResourceId> published = new TreeMap<>();

    private final Set<Integer> gone = new HashSet<>();

    /** The outputs of the deletions that have succeeded, with their targets. */
    private final Map<Integer, Output.Target> outputs = new HashMap<>();

    /** The messages whose deletion has sent outputs. */
    private final Set<Integer> inputs = new HashSet<>();

    private final Map<RequestId, Reply> firstReplies = new HashMap<>();

    /** For each two queues, the entry in which the last message that has arrived left the first. */
    private final Map<List<ResourceId>, Long> lastDepartures = new HashMap<>();

    private final Map<Integer, Long> departures = new HashMap<>();
    private Map<Integer, Place> places = new HashMap<>();
    private long entries;

    /** An abandoned tablet forgets what it has taken, so messages may then be doubled or come back. */
    private Optional<TabletId> abandoned = Optional.empty();

    RelocationChecker(RelocationCluster cluster, boolean fifo) {
        this.cluster = cluster;
        this.fifo = fifo;
        cluster.tablets.forEach(tablet -> tablets.put(tablet.id, RelocationRows.of(tablet)));
    }

    void published(int message, ResourceId queue) {
        if (!places.containsKey(message) && !gone.contains(message)) {
            published.put(message, queue);
        }
    }

    void abandoned(RelocationTablet tablet) {
        abandoned = Optional.of(tablet.id);
        follow(tablet, place -> true);
    }

    void applied(RelocationTablet tablet, Entry entry, List<Reply> replies, List<Reply> filled) {
        Set<Keys.InResource> deletes = new HashSet<>();
        List<Bytes> added = new ArrayList<>();
        Set<ResourceId> cleared = new HashSet<>();
        for (int i = 0; i < replies.size(); i++) {
            Command command = entry.items().get(i).command();
            Reply reply = replies.get(i);
            checkAnswer(tablet.id, command, reply);
            checkRetry(entry.items().get(i).requestId(), command, reply);
            switch (reply instanceof Reply.Rejected ? new TabletCommand.NoOp() : command) {
                case QueueCommand.Send send -> send.messages().forEach(one -> added.add(one.payload()));
                case ScheduleCommand.Schedule schedule ->
                    added.add(schedule.message().payload());
                case TabletCommand.Deliver deliver
                when reply.equals(ALL_TAKEN) -> deliver.batch().items().forEach(item -> added.add(item.payload()));
                case QueueCommand.Delete delete ->
                    delete.receipts().forEach(one -> deletes.add(new Keys.InResource(delete.queue(), one.sequence())));
                case QueueCommand.DeleteAndSend delete -> expectOutputs(delete, (QueueReply.Settled) reply, deletes);
                case QueueCommand.Purge _, TabletCommand.DropResource _ ->
                    cleared.add(command.addressee().orElseThrow());
                // A source learns from its refused offer that the queue was deleted.
                case TabletCommand.Settle settle ->
                    settle.replacements().stream()
                            .filter(one -> one.tablet().equals(TabletId.CATALOG) && deleted.contains(one.resource()))
                            .forEach(one -> cleared.add(one.resource()));
                default -> {}
            }
        }
        // A message may enter a queue in the very entry that clears it.
        follow(
                tablet,
                place -> !cleared.isEmpty() || deletes.contains(new Keys.InResource(place.to(), place.sequence())));
        entry.items().forEach(item -> checkUnsent(item.command()));
        for (Bytes payload : added) {
            int number = RelocationRows.number(payload);
            boolean stored = places.containsKey(number) || !gone.add(number);
            Rule.Q1_NO_ACKED_LOSS.holds(stored || !cleared.isEmpty(), "acknowledged, and not stored: ", number);
            published.remove(number);
        }
        for (int i = 0; i < replies.size(); i++) {
            // An abandoned tablet has also forgotten where its former queues went.
            if (!abandoned.equals(Optional.of(tablet.id))
                    && entry.items().get(i).command() instanceof QueueCommand.Receive receive
                    && replies.get(i) instanceof QueueReply.Received leased) {
                checkPayloads(receive.queue(), leased, (QueueReply.Received) filled.get(i));
            }
        }
    }

    int outputCount() {
        return outputs.size();
    }

    /** Each new output begins in the queue of its input, so that it is followed from this entry on. */
    private void expectOutputs(
            QueueCommand.DeleteAndSend command, QueueReply.Settled reply, Set<Keys.InResource> deletes) {
        ResourceId queue = command.queue();
        for (int i = 0; i < reply.receipts().size(); i++) {
            Deletion deletion = command.deletions().get(i);
            boolean isRetry = outputs.containsKey(
                    RelocationRows.number(deletion.outputs().getFirst().payload()));
            if (reply.receipts().get(i) instanceof Reply.Rejected || isRetry) {
                continue;
            }
            long sequence = deletion.receipt().sequence();
            Optional<Integer> input = messageAt(queue, sequence);
            Rule.Q2_NO_INVENTION.holds(
                    input.filter(inputs::add).isPresent() || abandoned.isPresent(),
                    "a second deletion sends: ",
                    deletion.receipt());
            deletes.add(new Keys.InResource(queue, sequence));
            for (Output output : deletion.outputs()) {
                int number = RelocationRows.number(output.payload());
                outputs.put(number, output.target());
                places.put(number, new Place(number, queue, queue, 0));
            }
        }
    }

    private void checkUnsent(Command command) {
        if (command instanceof QueueCommand.DeleteAndSend delete) {
            delete.outputs()
                    .map(output -> RelocationRows.number(output.payload()))
                    .filter(number -> !outputs.containsKey(number))
                    .forEach(number -> Rule.Q2_NO_INVENTION.holds(
                            !places.containsKey(number) && !isInJournal(number), "sent without a deletion: ", number));
            inputs.forEach(input -> Rule.Q2_NO_INVENTION.holds(
                    !places.containsKey(input) || abandoned.isPresent(), "sent, and not deleted: ", input));
        }
    }

    private Optional<Integer> messageAt(ResourceId queue, long sequence) {
        return places.values().stream()
                .filter(place -> !place.isOnItsWay() && place.to().equals(queue) && place.sequence() == sequence)
                .map(Place::message)
                .findAny();
    }

    private boolean isInJournal(int message) {
        return tablets.values().stream().anyMatch(rows -> rows.published().contains(message));
    }

    private boolean hasEndedWithItsTarget(Place place) {
        Output.Target target = outputs.get(place.message());
        return target != null
                && target.kind() == ResourceKind.QUEUE
                && place.isOnItsWay()
                && place.to().equals(target.resource())
                && !isAlive(place.to());
    }

    /** Nobody is told that a living queue is missing, and no message returns from one. */
    private void checkAnswer(TabletId tablet, Command command, Reply reply) {
        if (reply instanceof Reply.Rejected rejected && rejected.code() == RejectionCode.RESOURCE_MISSING) {
            Rule.RELOCATION.holds(
                    command.addressee().filter(this::isAlive).isEmpty() || abandoned.equals(Optional.of(tablet)),
                    command.addressee(),
                    " is missing on ",
                    tablet);
        } else if (command instanceof TabletCommand.DropResource drop) {
            Rule.Q1_NO_ACKED_LOSS.holds(!isAlive(drop.resource()), "the catalog has deleted ", drop.resource());
        } else if (command instanceof TabletCommand.Settle settle) {
            Set<Long> returned = new HashSet<>(settle.refused());
            settle.replacements().forEach(one -> returned.remove(one.sequence()));
            rows(tablet).sent().stream()
                    .filter(sent -> sent.channel().equals(settle.to())
                            && returned.contains(sent.place().sequence()))
                    .forEach(sent -> Rule.RELOCATION.holds(!isAlive(sent.place().to()), "returns: ", sent));
        }
    }

    /** A retry gets the first answer or a rejection. Only a receive may run again. */
    private void checkRetry(RequestId id, Command command, Reply reply) {
        if (id.equals(RequestId.NONE) || !reply.isKept() || abandoned.isPresent()) {
            return;
        }
        Reply first = firstReplies.putIfAbsent(id, reply);
        if (first == null || !id.generated()) {
            return;
        }
        if (!first.equals(reply)) {
            Rule.REPLAY.holds(mayRunAgain(id, command, first), id, " is answered ", first, " and then ", reply);
        } else if (first.isUndoable()) {
            firstReplies.putIfAbsent(id.undo(), Reply.Done.DONE);
            Rule.REPLAY.holds(!wasUndone(id), id, " was undone, and is answered ", reply, " again");
        }
    }

    /** Whether a receive was undone, or may have a message left whose lease has ended. */
    private boolean mayRunAgain(RequestId id, Command command, Reply first) {
        return command instanceof QueueCommand.Receive receive
                && first instanceof QueueReply.Received received
                && (wasUndone(id) || received.receipts().stream().anyMatch(one -> mayHave(receive.queue(), one)));
    }

    /** A refused dead letter can return to its queue within the entry that is checked. */
    private boolean mayHave(ResourceId queue, Receipt receipt) {
        return messageAt(queue, receipt.sequence()).isPresent()
                || places.values().stream()
                        .anyMatch(place -> place.isOnItsWay() && place.from().equals(queue));
    }

    private boolean wasUndone(RequestId id) {
        return !firstReplies.getOrDefault(id.undo(), Reply.Done.DONE).equals(Reply.Done.DONE);
    }

    private void checkPayloads(ResourceId queue, QueueReply.Received leased, QueueReply.Received filled) {
        for (Receipt left : Sets.difference(Set.copyOf(leased.receipts()), Set.copyOf(filled.receipts()))) {
            Rule.REPLAY.holds(messageAt(queue, left.sequence()).isEmpty(), "a receive is answered without ", left);
        }
    }

    private void follow(RelocationTablet changed, Predicate<Place> mayBeGone) {
        entries++;
        tablets.put(changed.id, RelocationRows.of(changed));
        findHolders();
        Map<Integer, Place> before = places;
        places = new HashMap<>();
        tablets.forEach((tablet, rows) -> {
            rows.stored().stream()
                    .filter(place -> tablet.equals(holders.get(place.to())))
                    .forEach(place -> found(place, before.get(place.message())));
            rows.sent().stream()
                    .filter(sent ->
                            !rows(sent.channel()).took(tablet, sent.place().sequence()))
                    .forEach(sent -> found(sent.place(), before.get(sent.place().message())));
        });
        before.forEach((message, place) -> {
            if (!places.containsKey(message) && subscribers.containsKey(message) && isInJournal(message)) {
                published.put(message, subscribers.remove(message));
            } else if (!places.containsKey(message)) {
                boolean homeless = place.isOnItsWay() && !isAlive(place.from()) && !isAlive(place.to());
                Rule.Q1_NO_ACKED_LOSS.holds(
                        homeless || hasEndedWithItsTarget(place) || mayBeGone.test(place), "lost: ", place);
                gone.add(message);
            }
        });
    }

    private void findHolders() {
        holders.clear();
        tablets.forEach((tablet, rows) -> rows.served()
                .forEach(queue -> Rule.RELOCATION.holds(holders.put(queue, tablet) == null, "served twice: ", queue)));
        tablets.forEach((tablet, rows) -> rows.queues().stream()
                .filter(queue -> recorded(queue).equals(Optional.of(tablet)))
                .forEach(queue -> holders.putIfAbsent(queue, tablet)));
    }

    private Optional<TabletId> recorded(ResourceId queue) {
        return cluster.catalog()
                .read(view -> view.get(CatalogTables.RESOURCES, new Keys.OfResource(queue)))
                .map(ResourceRow::tablet);
    }

    private void found(Place place, @Nullable Place before) {
        int message = place.message();
        boolean once = places.put(message, place) == null && !gone.contains(message);
        Rule.Q2_NO_INVENTION.holds(once || abandoned.isPresent(), "stored twice: ", place);
        if (before == null) {
            published.remove(message);
            departures.put(message, entries);
        } else if (place.isOnItsWay()) {
            if (!before.from().equals(place.from()) || !before.to().equals(place.to())) {
                departures.put(message, entries);
            }
        } else if (!before.from().equals(place.to())
                && (!before.isOnItsWay() || before.to().equals(place.to()))) {
            long left = before.isOnItsWay() ? departures.getOrDefault(message, entries) : entries;
            Long last = lastDepartures.put(List.of(before.from(), place.to()), left);
            Rule.F2_FIRST_IN_ORDER.holds(
                    !fifo || abandoned.isPresent() || last == null || last <= left, "was overtaken: ", before);
        }
    }

    /** To be asked when the target has opened, before it has done anything else. */
    void checkCopy(Relocation relocation) {
        Set<String> differing = Sets.symmetricDifference(
                RelocationRows.ofQueue(cluster.tablet(relocation.source()), CopiedTables.ALL, relocation.resource()),
                RelocationRows.ofQueue(cluster.tablet(relocation.target()), CopiedTables.ALL, relocation.resource()));
        Rule.RELOCATION.holds(differing.isEmpty(), "the copy differs: ", differing);
    }

    /** To be asked when the duties have nothing left to do. */
    void checkEnd(List<ResourceId> queues) {
        published.values().removeIf(queue -> !isAlive(queue));
        Rule.T1_COMPLETENESS.holds(published.isEmpty(), "the topic has dropped ", published);
        List<Table<?, ?>> tables = Stream.concat(CopiedTables.ALL.stream(), Stream.of(RelocationTables.ROUTES))
                .toList();
        for (ResourceId queue : queues) {
            Optional<TabletId> recorded = recorded(queue);
            Rule.RELOCATION.holds(
                    recorded.equals(Optional.ofNullable(holders.get(queue))), queue, " is not on ", recorded);
            Rule.RELOCATION.holds(
                    cluster.placement()
                            .ownedBy(queue)
                            .equals(recorded.filter(one -> !cluster.placement().isShared(one)).stream()
                                    .toList()),
                    queue,
                    " owns another tablet than it has");
            for (RelocationTablet tablet : cluster.tablets) {
                Set<String> rows = RelocationRows.ofQueue(tablet, tables, queue);
                Rule.RELOCATION.holds(
                        rows.isEmpty() || recorded.equals(Optional.of(tablet.id)), "left on ", tablet.id, ": ", rows);
            }
        }
        cluster.tablets.forEach(tablet -> Rule.C2_REPLICAS_EQUAL.holds(tablet.equalsItsFollower(), tablet.id));
    }

    boolean isAlive(ResourceId queue) {
        return holders.containsKey(queue) && !deleted.contains(queue);
    }

    private RelocationRows rows(TabletId tablet) {
        return Objects.requireNonNull(tablets.get(tablet));
    }
}
