package io.sluice.node.leader.stream.tier;

import io.sluice.node.leader.stream.tier.ClusterBlocks.Cursor;
import io.sluice.node.leader.stream.tier.ClusterBlocks.StoredObject;
import io.sluice.node.storage.file.SmallFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Reads all objects slowly, so that a loss shows while the store's versions or backups may still have them. It runs on
 * the catalog's leader, and a file keeps its position over restarts. For one thread at a time.
 */
public final class TierScrubber {
    /** An object for each round is about 70 GB a day. */
    public static final long ROUND_MILLIS = 10_000;

    private static final long PAUSE_MILLIS = TimeUnit.DAYS.toMillis(7);
    private static final int BAD_MAX = 100;
    private static final String FINISHED = "finished ";

    private final ObjectOperations objects;
    private final Path file;
    private final Map<StoredObject, String> bad = new LinkedHashMap<>();

    public TierScrubber(ObjectOperations objects, Path file) {
        this.objects = objects;
        this.file = file;
    }

    /** Checks the next object, and one bad object again. Throws while any is bad. */
    public void round() throws IOException {
        if (!bad.isEmpty()) {
            check(bad.keySet().iterator().next());
        }
        String position = Files.exists(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8) : "";
        long nowMillis = objects.clockMillis().getAsLong();
        if (!position.matches(FINISHED + "\\d{1,18}")
                || nowMillis - Long.parseLong(position.substring(FINISHED.length())) > PAUSE_MILLIS) {
            Cursor from = Cursor.parse(position).orElse(Cursor.FIRST);
            Iterator<StoredObject> rest = objects.tier().blocks().from(from).iterator();
            if (rest.hasNext()) {
                objects.tier().identity().requireOwn();
                check(rest.next());
            }
            // While an object is bad no pass ends, so that a restart does not hide it for a week.
            String end = bad.isEmpty() ? FINISHED + nowMillis : "";
            SmallFile.write(file, rest.hasNext() ? rest.next().cursor().text() : end);
        }
        if (!bad.isEmpty()) {
            throw new IOException(Collections.min(bad.values()) + "; 'sluice tier check' lists all bad objects");
        }
    }

    private void check(StoredObject object) throws IOException {
        Optional<String> problem = objects.check(object);
        bad.remove(object);
        if (problem.isPresent() && bad.size() < BAD_MAX) {
            bad.put(object, problem.get());
        }
    }
}
