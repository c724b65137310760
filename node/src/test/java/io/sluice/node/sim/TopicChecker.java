package io.sluice.node.sim;

import io.sluice.node.api.encryption.PayloadCipher;
import io.sluice.node.api.message.JsonObjects;
import io.sluice.node.api.message.Payloads;
import io.sluice.node.command.Command;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.TabletReply;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.command.TopicReply;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.DeliveryBatch;
import io.sluice.node.model.DeliveryTarget;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.topic.Publication;
import io.sluice.node.state.Keys;
import io.sluice.node.state.View;
import io.sluice.node.state.queue.QueueTables;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Derives from a topic's log what each queue must get, and compares it with what the queues stored. */
final class TopicChecker implements SimulatedRouter.Observer {
    /** Is deleted and created again; it has {@link #DEAD} as its dead-letter queue. */
    static final String FLAKY = "flaky";

    static final String DEAD = "dead";

    private final boolean fifo;
    private final SortedMap<Long, String> subscribed = new TreeMap<>();
    private final Map<Long, String> filters = new HashMap<>();
    private final Map<String, Long> originals = new HashMap<>();
    private final Map<String, List<String>> expected = new TreeMap<>();
    private final Map<ResourceId, String> names = new TreeMap<>();
    private final Map<ResourceId, SortedMap<Long, String>> stored = new TreeMap<>();
    private final Map<String, Long> subscriptionIdByBody = new HashMap<>();

    /**
     * Deleting a queue deletes its cursor, so a new leader's repeat makes dead letters of what the queue had. They are
     * in order within their subscription, but may come after the dead letters of a later one.
     */
    private final Set<String> repeatedDeadLetters = new HashSet<>();

    TopicChecker(boolean fifo) {
        this.fifo = fifo;
    }

    List<Long> subscriptions() {
        return List.copyOf(subscribed.keySet());
    }

    @Override
    public void applied(Command command, Reply reply, ReplicaStore rows) {
        if (command instanceof QueueCommand.Create create) {
            names.put(create.queue(), shortName(create.name()));
        } else if (command instanceof TopicCommand.Subscribe subscribe && reply instanceof TopicReply.Subscribed made) {
            subscribed.put(
                    made.subscription().id(), shortName(subscribe.subscriber().endpoint()));
        } else if (command instanceof TopicCommand.ConfigureSubscription change) {
            filters.put(change.subscription(), change.value());
        } else if (command instanceof TopicCommand.Unsubscribe end) {
            subscribed.remove(end.subscription());
        } else if (command instanceof TopicCommand.Publish publish) {
            List<Long> numbers = ((TopicReply.Published) reply).numbers();
            for (int i = 0; i < numbers.size(); i++) {
                published(publish.messages().get(i), numbers.get(i));
            }
        } else if (command instanceof TabletCommand.Deliver deliver) {
            List<Long> refused = ((TabletReply.Accepted) reply).refused();
            deliver.batch()
                    .targets()
                    .forEach(target -> rows.read(view -> collect(view, target, deliver.batch(), refused)));
        }
    }

    private void published(Publication message, long number) {
        Long original = fifo ? originals.putIfAbsent(message.deduplicationId(), number) : null;
        if (original != null) {
            Rule.T4_FIFO.holds(original == number, "a duplicate of ", original, " got ", number);
            return;
        }
        String body = body(message.payload());
        String color = JsonObjects.parseValue(body).path("color").asText();
        subscribed.forEach((id, queue) -> {
            if (filters.getOrDefault(id, color).contains(color)) {
                expected.computeIfAbsent(queue, any -> new ArrayList<>()).add(body);
                if (queue.equals(FLAKY)) {
                    subscriptionIdByBody.put(body, id);
                }
            }
        });
    }

    private boolean collect(View view, DeliveryTarget target, DeliveryBatch batch, List<Long> refused) {
        ResourceId queue = target.resource();
        SortedMap<Long, String> bodies = stored.computeIfAbsent(queue, any -> new TreeMap<>());
        if (!refused.contains(queue.value())
                && view.get(QueueTables.STATES, new Keys.OfResource(queue)).isEmpty()) {
            // A later command of the same entry has deleted the queue, so its rows cannot tell what it accepted.
            target.items().stream()
                    .map(index -> body(batch.items().get(index).payload()))
                    .filter(body -> !bodies.containsValue(body))
                    .forEach(body -> add(queue, bodies.isEmpty() ? 0 : bodies.lastKey() + 1, body));
        }
        view.scan(
                QueueTables.MESSAGES,
                new Keys.InResource(queue, bodies.size()),
                new Keys.InResource(queue, -1L),
                (key, row) -> {
                    add(queue, key.number(), body(row.payload()));
                    return true;
                });
        return true;
    }

    private void add(ResourceId queue, long number, String body) {
        boolean isNew = stored.computeIfAbsent(queue, any -> new TreeMap<>()).put(number, body) == null;
        if (isNew && DEAD.equals(names.get(queue)) && wasStoredByFlaky(body)) {
            repeatedDeadLetters.add(body);
        }
    }

    private boolean wasStoredByFlaky(String body) {
        return stored.entrySet().stream()
                .anyMatch(queue -> FLAKY.equals(names.get(queue.getKey()))
                        && queue.getValue().containsValue(body));
    }

    /** Returns how many messages each queue got. */
    Map<String, Integer> check() {
        Map<String, Set<String>> missing = new TreeMap<>();
        expected.forEach((queue, bodies) -> missing.put(queue, new TreeSet<>(bodies)));
        Map<String, Integer> counts = new TreeMap<>();
        names.forEach((id, name) -> {
            String subscriber = name.equals(DEAD) ? FLAKY : name;
            List<String> wanted = expected.getOrDefault(subscriber, List.of());
            List<String> got =
                    List.copyOf(stored.getOrDefault(id, new TreeMap<>()).values());
            Set<String> distinct = Set.copyOf(got);
            Rule.T2_SOUNDNESS.holds(Set.copyOf(wanted).containsAll(got), name, " got what it did not subscribe to");
            Rule.T1_COMPLETENESS.holds(distinct.size() == got.size(), name, " got a message twice");
            for (List<String> sequence : name.equals(DEAD) ? orderedDeadLetters(got) : List.of(got)) {
                List<String> inOrder =
                        wanted.stream().filter(Set.copyOf(sequence)::contains).toList();
                Rule.T4_FIFO.holds(!fifo || sequence.equals(inOrder), name, " has another order");
            }
            missing.getOrDefault(subscriber, new TreeSet<>()).removeAll(distinct);
            counts.merge(name, got.size(), Integer::sum);
        });
        missing.forEach((queue, bodies) -> Rule.T1_COMPLETENESS.holds(bodies.isEmpty(), queue, " lacks ", bodies));
        return counts;
    }

    /** The sequences that must be in order: all dead letters of each subscription, and all that are no repeats. */
    private List<List<String>> orderedDeadLetters(List<String> got) {
        List<List<String>> sequences = new ArrayList<>(got.stream()
                .collect(Collectors.groupingBy(subscriptionIdByBody::get))
                .values());
        sequences.add(
                got.stream().filter(body -> !repeatedDeadLetters.contains(body)).toList());
        return sequences;
    }

    private static String body(Bytes payload) {
        return Payloads.open(payload, new PayloadCipher()).getBody().toStringUtf8();
    }

    private static String shortName(String nameOrArn) {
        return nameOrArn.replaceAll(".*:|\\.fifo", "");
    }
}
