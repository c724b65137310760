package io.sluice.client.cli.apply;

import io.sluice.api.v1.QueuePlacement;
import io.sluice.api.v1.RelocateQueueRequest;
import io.sluice.client.SluiceException;
import io.sluice.client.cli.relocation.Relocations;
import io.sluice.client.cli.support.TagCommands;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The key {@code dedicated} of queues. It says where a queue is, whereas the tag {@code sluice:dedicated} counts only
 * at its creation. So only the key relocates a queue.
 */
final class Dedication {
    static final String KEY = "dedicated";

    private final Plan plan;
    private final Relocations relocations;
    private final List<Runnable> toShared = new ArrayList<>();
    private final List<Runnable> toDedicated = new ArrayList<>();

    Dedication(Plan plan, Relocations relocations) {
        this.plan = plan;
        this.relocations = relocations;
    }

    /** Adds the key to an exported queue, unless a file without it means the same. Drops a tag that the key implies. */
    static void export(QueuePlacement placement, Map<String, String> tags, Map<String, Object> queue) {
        if (placement.getDedicated() || isAsking(tags)) {
            queue.put(KEY, placement.getDedicated());
        }
        if (placement.getDedicated()) {
            tags.remove(TagCommands.DEDICATED, "true");
        }
    }

    /** Adds the tag that a new queue needs. If the file gives that tag the opposite value, the queue relocates. */
    void ofNew(YamlValue queue, Map<String, String> tags) {
        Optional<Boolean> wanted = queue.member(KEY).ifGiven(YamlValue::flag);
        if (wanted.orElse(false)) {
            tags.putIfAbsent(TagCommands.DEDICATED, "true");
        }
        wanted.filter(dedicated -> dedicated != isAsking(tags)).ifPresent(dedicated -> relocate(queue, dedicated));
    }

    /** @param addTags plans the file's tags. A shared queue refuses the one that asks for a tablet, so they may wait */
    void ofExisting(
            YamlValue queue,
            Optional<QueuePlacement> placement,
            Map<String, String> tags,
            Supplier<Map<String, String>> storedTags,
            Runnable addTags) {
        Optional<Boolean> wanted = queue.member(KEY).ifGiven(YamlValue::flag);
        Optional<Boolean> actual = placement.map(QueuePlacement::getDedicated);
        queue.member(KEY)
                .require(
                        wanted.isEmpty() || actual.isPresent(),
                        "the cluster does not tell where the queue is; upgrade it, or wait for its catalog");
        wanted.filter(dedicated -> !actual.equals(wanted)).ifPresent(dedicated -> relocate(queue, dedicated));
        if (!isAsking(tags) || actual.orElse(true) || isAsking(storedTags.get())) {
            addTags.run();
            return;
        }
        queue.member("tags")
                .member(TagCommands.DEDICATED)
                .require(
                        wanted.orElse(false),
                        "the queue exists on a shared tablet, and a tag does not relocate it; "
                                + (plan.isOfTemplate() ? "" : "give it 'dedicated: true', or ")
                                + "run: sluice queue relocate " + queue.name() + " --dedicated");
        toDedicated.add(addTags);
    }

    /** To be called last, so that no other change waits for a copy. Tablets are given up before others are taken. */
    void addRelocations() {
        toShared.forEach(Runnable::run);
        toDedicated.forEach(Runnable::run);
    }

    private void relocate(YamlValue queue, boolean dedicated) {
        var request = RelocateQueueRequest.newBuilder().setQueue(queue.name());
        var target = (dedicated ? request.setDedicated(true) : request.setShared(true)).build();
        String description =
                "relocate queue " + queue.name() + " to a " + (dedicated ? "dedicated" : "shared") + " tablet";
        YamlValue place = queue.member(KEY);
        (dedicated ? toDedicated : toShared)
                .add(() -> plan.add(place, description, () -> make(place, description, target)));
    }

    private void make(YamlValue place, String description, RelocateQueueRequest request) {
        try {
            relocations.relocate(request);
        } catch (SluiceException.Rejected e) {
            if (!e.code().startsWith("AccessDenied")) {
                throw e;
            }
            throw place.wrong(
                    "cannot " + description + ": that needs sluice:RelocateQueue and sluice:ListTablets. Ask an"
                            + " operator to run 'sluice queue relocate', or remove this line");
        }
    }

    /** As the nodes read the tag. */
    private static boolean isAsking(Map<String, String> tags) {
        return tags.getOrDefault(TagCommands.DEDICATED, "").matches("(?i)true|0*[1-9]\\d*");
    }
}
