package io.sluice.cluster.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.client.RecordProcessor;
import io.sluice.client.ShardLease;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** What the members of a consumer group processed and checkpointed. Thread-safe. */
public final class GroupHistory {
    private final List<Processed> records = new ArrayList<>();
    private final List<Place> checkpoints = new ArrayList<>();
    private final Map<ShardLease, Set<String>> owners = new HashMap<>();

    private record Place(ShardLease lease, String sequence) {}

    private record Processed(Place place, String key, int number) {}

    synchronized void processed(String member, ShardLease lease, String sequence, String key, int number) {
        owners.computeIfAbsent(lease, any -> new TreeSet<>()).add(member);
        records.add(new Processed(new Place(lease, sequence), key, number));
    }

    synchronized void checkpointed(ShardLease lease, String sequence) {
        checkpoints.add(new Place(lease, sequence));
    }

    /** The processors of a member in Java, whose records are numbers. */
    public Function<ShardLease, RecordProcessor> processors(String member) {
        return lease -> record -> processed(
                member, lease, record.id().sequenceNumber(), record.partitionKey(), Integer.parseInt(record.text()));
    }

    /** Adds a line that a member in another language printed. */
    public void add(String member, JsonNode line) {
        ShardLease lease = new ShardLease(
                line.path("shard").asText(), line.path("fencing_number").asLong());
        if (line.has("checkpoint")) {
            checkpointed(lease, line.path("checkpoint").asText());
        } else {
            processed(
                    member,
                    lease,
                    line.path("sequence_number").asText(),
                    line.path("key").asText(),
                    line.path("data").asInt());
        }
    }

    public synchronized long keysThatReached(int number) {
        return records.stream()
                .filter(one -> one.number() >= number)
                .map(Processed::key)
                .distinct()
                .count();
    }

    public synchronized boolean hasProcessed(String member) {
        return owners.values().stream().anyMatch(members -> members.contains(member));
    }

    /** Fencing numbers give the order of assignments, which the arrival of lines from several processes does not. */
    public synchronized void check(List<String> keys, List<Integer> numbers) {
        assertThat(owners.values()).as("owners of a lease").allMatch(members -> members.size() == 1);
        List<Processed> ordered = records.stream()
                .sorted(Comparator.comparingLong(one -> one.place().lease().fencingNumber()))
                .toList();
        for (String key : keys) {
            assertThat(ordered.stream()
                            .filter(one -> one.key().equals(key))
                            .map(Processed::number)
                            .distinct())
                    .as("order of %s", key)
                    .containsExactlyElementsOf(numbers);
        }
        Map<ShardLease, List<String>> byLease = records.stream()
                .map(Processed::place)
                .collect(Collectors.groupingBy(Place::lease, Collectors.mapping(Place::sequence, Collectors.toList())));
        byLease.forEach((lease, sequences) -> {
            assertThat(sequences).as("order of %s", lease).isSorted().doesNotHaveDuplicates();
            assertThat(checkpoints)
                    .as("checkpoints that %s repeats", lease)
                    .noneMatch(stored -> stored.lease().shardId().equals(lease.shardId())
                            && stored.lease().fencingNumber() < lease.fencingNumber()
                            && stored.sequence().compareTo(sequences.get(0)) >= 0);
        });
    }
}
