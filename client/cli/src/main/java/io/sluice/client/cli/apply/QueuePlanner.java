package io.sluice.client.cli.apply;

import com.google.common.base.Suppliers;
import io.sluice.client.QueueClient;
import io.sluice.client.cli.relocation.DescribedQueue;
import io.sluice.client.cli.support.QueueLimits;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Plans the section {@code queues}. */
record QueuePlanner(Plan plan, QueueClient queues, Dedication dedication) {
    /** Attributes are changed when all queues exist, so that a dead-letter queue may stand anywhere. */
    void addAll(YamlValue section) {
        List<Runnable> changes = section.members().stream().map(this::add).toList();
        changes.forEach(Runnable::run);
    }

    private Runnable add(YamlValue queue) {
        queue.allowOnly("attributes", "tags", "pipes", Dedication.KEY);
        String name = queue.name();
        Map<String, String> tags = plan.tags(queue, "queue");
        Optional<DescribedQueue> existing =
                plan.queues().exists(name) ? Optional.of(DescribedQueue.read(plan.client(), name)) : Optional.empty();
        Map<String, String> current =
                existing.map(found -> current(name, found)).orElse(Map.of());
        Attributes attributes = new Attributes(
                plan,
                queue,
                Plan.implied(name, "FifoQueue"),
                policy -> plan.grants("queue", name).joinedWith(policy, current.getOrDefault(Attributes.POLICY, "")),
                given -> plan.client().definitions().checkQueue(name, given, tags));
        JsonText.parse(attributes.wanted().getOrDefault(JsonText.REDRIVE_POLICY, ""))
                .ifPresent(policy -> queue.member("attributes")
                        .member(JsonText.REDRIVE_POLICY)
                        .require(
                                policy.path(JsonText.REDRIVE_TARGET).asText().endsWith(".fifo")
                                        == name.endsWith(".fifo"),
                                "a queue and its dead-letter queue are both FIFO or both standard"));
        if (existing.isPresent()) {
            Supplier<Map<String, String>> stored = Suppliers.memoize(() -> queues.tags(name));
            dedication.ofExisting(
                    queue,
                    existing.get().placement(),
                    tags,
                    stored,
                    () -> plan.addTags(queue, "queue", stored, missing -> queues.tag(name, missing)));
            plan.warnOfUnnamed(queue, withoutImpliedLimits(Export.ofQueue(current), attributes), attributes);
            return () -> change(queue, attributes.missingFrom(current));
        }
        Map<String, String> initial = attributes.wanted();
        initial.remove(JsonText.REDRIVE_POLICY);
        dedication.ofNew(queue, tags);
        plan.add(queue, "create queue " + name, () -> queues.createQueue(name, initial, tags));
        return () -> change(queue, attributes.missingFrom(initial));
    }

    private static Map<String, String> current(String name, DescribedQueue found) {
        Map<String, String> current = new TreeMap<>(found.attributes());
        current.put("FifoQueue", Boolean.toString(name.endsWith(".fifo")));
        QueueLimits.ALL.forEach(limit -> current.putIfAbsent(limit, "0"));
        return current;
    }

    /** A file need not name a limit that the queue does not have, or that it has from its account's quota. */
    private Map<String, String> withoutImpliedLimits(Map<String, String> current, Attributes named) {
        Map<String, String> rest = new TreeMap<>(current);
        rest.entrySet()
                .removeIf(one -> QueueLimits.ALL.contains(one.getKey())
                        && !named.wanted().containsKey(one.getKey())
                        && (one.getValue().equals("0") || plan.mayComeFromQuota(one.getKey(), one.getValue())));
        return rest;
    }

    private void change(YamlValue queue, Map<String, String> missing) {
        if (!missing.isEmpty()) {
            plan.add(
                    queue,
                    "change queue " + queue.name() + ": " + String.join(", ", missing.keySet()),
                    () -> queues.setAttributes(queue.name(), missing));
        }
    }
}
