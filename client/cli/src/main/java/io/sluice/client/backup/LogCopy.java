package io.sluice.client.backup;

import io.sluice.api.v1.GetLogEndsResponse;
import io.sluice.api.v1.LogEntry;
import io.sluice.api.v1.LogRange;
import io.sluice.api.v1.ReadLogResponse;
import io.sluice.api.v1.RestorePoint;
import io.sluice.api.v1.TabletSnapshot;
import io.sluice.client.SluiceException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/** Copies the logs of all tablets into a repository, from one restore point to the next. */
final class LogCopy {
    private static final long PAUSE_MILLIS = 50;
    private static final int PAUSES_MAX = 400;

    /** Ends the copy of a tablet that has found a leader meanwhile, and is being written. */
    private static final int LEFT_CHUNKS_MAX = 1_000;

    private final Repository repository;
    private final Sources source;
    private final ByteProgress progress;

    /** By tablet, the first entry that is not stored yet. A new tablet begins at 0. */
    private final Map<Integer, Long> next = new HashMap<>();

    /** A point names the keys of all earlier ones too, so the last tells what the whole backup needs. */
    private final Set<String> keys = new LinkedHashSet<>();

    private long millis;

    LogCopy(Repository repository, Sources source, ByteProgress progress) {
        this.repository = repository;
        this.source = source;
        this.progress = progress;
    }

    LogCopy after(List<TabletSnapshot> snapshot) {
        keys.clear();
        snapshot.forEach(tablet -> next.put(tablet.getTabletId(), tablet.getIndex() + 1));
        return this;
    }

    LogCopy after(RestorePoint point) {
        millis = point.getMillis();
        keys.addAll(point.getNeeds().getKeyIdsList());
        for (int tablet = 0; tablet < point.getLogsCount(); tablet++) {
            next.put(tablet, point.getLogs(tablet).getNextIndex());
        }
        return this;
    }

    /**
     * Stores the logs up to now; empty if the node has purged a part of them. The logs are read up to a second set of
     * ends, which covers the arrival of every message that had left a tablet by the first.
     */
    Optional<RestorePoint> advance() throws IOException, InterruptedException {
        GetLogEndsResponse cut = source.main().logEnds();
        GetLogEndsResponse later = source.main().logEnds();
        List<Long> ends = later.getIndexesList();
        Set<Integer> unavailable = new TreeSet<>(cut.getUnavailableTabletIdsList());
        unavailable.addAll(later.getUnavailableTabletIdsList());
        source.refresh();
        RestorePoint.Builder point = RestorePoint.newBuilder()
                .setMillis(Math.max(millis + 1, cut.getMillis()))
                .addAllIncompleteTabletIds(unavailable);
        if (later.hasNeeds()) {
            keys.addAll(cut.getNeeds().getKeyIdsList());
            keys.addAll(later.getNeeds().getKeyIdsList());
            point.setNeeds(later.getNeeds().toBuilder().clearKeyIds().addAllKeyIds(keys));
        }
        for (int tablet = 0; tablet < ends.size(); tablet++) {
            long first = next.getOrDefault(tablet, 0L);
            LogRange.Builder range = point.addLogsBuilder()
                    .setFirstIndex(first)
                    .setNextIndex(first)
                    .setCutIndex(tablet < cut.getIndexesCount() ? cut.getIndexes(tablet) : -1);
            if (unavailable.contains(tablet)) {
                copyWhatIsLeft(tablet, range);
            } else if (!copy(tablet, range, ends.get(tablet))) {
                return Optional.empty();
            }
        }
        after(point.build());
        return Optional.of(point.build());
    }

    /** Copies all that a remaining replica has. Without a leader it cannot tell which entries were acknowledged. */
    private void copyWhatIsLeft(int tablet, LogRange.Builder range) throws IOException {
        range.setCutIndex(range.getNextIndex() - 1);
        while (!source.hasNoReplica(tablet) && range.getTailChunksCount() < LEFT_CHUNKS_MAX) {
            ReadLogResponse read = source.readLog(tablet, range.getCutIndex() + 1, true);
            if (read.getEntriesCount() == 0) {
                return;
            }
            range.addTailChunks(store(read)).setCutIndex(range.getCutIndex() + read.getEntriesCount());
        }
    }

    /** Reads at least once, which makes the node keep the log. */
    private boolean copy(int tablet, LogRange.Builder range, long end) throws IOException, InterruptedException {
        int pauses = 0;
        do {
            ReadLogResponse read = source.readLog(tablet, range.getNextIndex(), false);
            if (read.getPurged()) {
                return false;
            }
            if (read.getEntriesCount() > 0) {
                range.addChunks(store(read)).setNextIndex(range.getNextIndex() + read.getEntriesCount());
            } else if (range.getNextIndex() <= end) {
                if (++pauses > PAUSES_MAX) {
                    source.avoid(tablet);
                    throw new SluiceException.Unavailable(
                            source.nodeId(tablet) + " does not catch up with tablet " + tablet);
                }
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            }
        } while (range.getNextIndex() <= end);
        return true;
    }

    private String store(ReadLogResponse read) throws IOException {
        ByteArrayOutputStream chunk = new ByteArrayOutputStream();
        for (LogEntry entry : read.getEntriesList()) {
            entry.writeDelimitedTo(chunk);
        }
        progress.add(chunk.size());
        return repository.putChunk(chunk.toByteArray());
    }
}
