package io.sluice.client.backup;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The restore point to use. One that lacks a part of a tablet is taken only on request, and never passed over in
 * silence.
 *
 * @param incompleteTablets those that had no leader at that point
 */
public record RestoreChoice(String id, Instant point, List<Integer> incompleteTablets) {
    /** The first point that covers a time, or else the newest, complete or not. */
    public static RestoreChoice any(Repository repository, Optional<String> backup, Optional<Instant> time)
            throws IOException {
        String id = BackupReader.choose(repository, backup, time);
        List<Instant> times = repository.times(id);
        Instant wanted = time.orElse(times.get(times.size() - 1));
        Instant point =
                times.stream().filter(one -> !one.isBefore(wanted)).findFirst().orElseThrow();
        return new RestoreChoice(id, point, repository.incompleteTablets(id, point));
    }

    /** The same among the complete points. */
    public static RestoreChoice complete(
            Repository repository, Optional<String> backup, Optional<Instant> time, Consumer<String> out)
            throws IOException {
        RestoreChoice newest = any(repository, backup, time);
        if (newest.incompleteTablets.isEmpty()) {
            return newest;
        }
        String advice = newest.shortfall() + "; --allow-incomplete restores it all the same";
        String cluster = repository.manifest(newest.id).getClusterId();
        List<String> ids = backup.isPresent() ? List.of(newest.id) : repository.ids();
        for (int i = ids.size() - 1; i >= 0 && time.isEmpty(); i--) {
            Optional<Instant> point = repository.lastCompleteTime(ids.get(i));
            if (point.isPresent()
                    && repository.manifest(ids.get(i)).getClusterId().equals(cluster)) {
                out.accept("restoring an earlier point, because " + advice);
                return new RestoreChoice(ids.get(i), point.get(), List.of());
            }
        }
        throw new IOException(advice);
    }

    public String shortfall() {
        return "backup " + id + " is incomplete at " + point + ": the tablets " + incompleteTablets + " had no leader";
    }
}
