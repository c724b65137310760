package io.sluice.client.backup;

import com.google.common.hash.Hashing;
import com.google.protobuf.MessageLite;
import io.sluice.api.v1.BackupManifest;
import io.sluice.api.v1.RestorePoint;
import io.sluice.api.v1.TabletSnapshot;
import io.sluice.objects.ObjectStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The backups at one location. A backup exists once its manifest does, which is written last and deleted first.
 * Everything that is read is checked against its SHA-256.
 */
public final class Repository implements AutoCloseable {
    /** The higher bits of a log index count how often its tablet was abandoned. */
    private static final int GENERATION_SHIFT = 40;

    private static final DateTimeFormatter NAME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final Pattern NAMES = Pattern.compile("\\d{8}T\\d{6}\\.\\d{3}Z");
    private static final Pattern DIGEST = Pattern.compile("[0-9a-f]{64}");
    private static final int DIGEST_CHARS = 64;
    private static final String UNFINISHED = "unfinished";
    private static final String HOLD_NAMES = "hold-names";

    private final ObjectStore store;

    /** An object does not match its checksum. */
    static final class Damaged extends IOException {
        Damaged(String key) {
            super(key + " is damaged: its checksum does not match"
                    + (key.startsWith("backups/") ? ". Delete that file to give up this backup" : ""));
        }
    }

    Repository(ObjectStore store) {
        this.store = store;
    }

    /** Opens a directory, or {@code s3://BUCKET/PREFIX} at AWS or at another endpoint. */
    public static Repository open(String location, Optional<URI> s3Endpoint) {
        return new Repository(ObjectStore.open(location, s3Endpoint));
    }

    /** The ids of the backups, oldest first. An id is the time of the backup's first restore point. */
    public List<String> ids() throws IOException {
        return names("backups");
    }

    public BackupManifest manifest(String id) throws IOException {
        return BackupManifest.parseFrom(getChecked("backups/" + id));
    }

    /** The times of a backup's restore points, in order; at least one. */
    public List<Instant> times(String id) throws IOException {
        List<String> names = names("points/" + id);
        if (!names.contains(id)) {
            throw new IOException("points/" + id + "/" + id + " is missing");
        }
        return names.stream().map(Repository::timeOf).toList();
    }

    RestorePoint point(String id, Instant time) throws IOException {
        return RestorePoint.parseFrom(getChecked(pointKey(id, time)));
    }

    static String idOf(RestorePoint first) {
        return NAME.format(Instant.ofEpochMilli(first.getMillis()));
    }

    void putManifest(String id, BackupManifest manifest) throws IOException {
        putChecked("backups/" + id, manifest);
    }

    /** Notes which files a running backup has stored, for the next one if it is interrupted. */
    void putUnfinished(BackupManifest manifest) throws IOException {
        putChecked(UNFINISHED + "/" + manifest.getClusterId(), manifest);
    }

    Optional<BackupManifest> unfinished(String clusterId) throws IOException {
        return store.list(UNFINISHED).contains(clusterId)
                ? Optional.of(BackupManifest.parseFrom(getChecked(UNFINISHED + "/" + clusterId)))
                : Optional.empty();
    }

    void deleteUnfinished(String clusterId) throws IOException {
        if (store.list(UNFINISHED).contains(clusterId)) {
            store.delete(UNFINISHED + "/" + clusterId);
        }
    }

    /** The name under which the tier keeps the objects of a cluster's backups here. A copy elsewhere has another. */
    String holdName(String clusterId, String location) throws IOException {
        String key = HOLD_NAMES + "/" + clusterId;
        if (!store.list(HOLD_NAMES).contains(clusterId)) {
            store.put(key, UUID.randomUUID().toString().getBytes(StandardCharsets.US_ASCII));
        }
        String name = new String(store.get(key), StandardCharsets.US_ASCII) + location;
        return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** The id of the oldest backup that is a cluster's, or too damaged to tell. */
    Optional<String> oldest(String clusterId) throws IOException {
        for (String id : ids()) {
            if (clusterOf(id).orElse(clusterId).equals(clusterId)) {
                return Optional.of(id);
            }
        }
        return Optional.empty();
    }

    /** The id of a cluster's newest backup whose manifest is whole. */
    Optional<String> newest(String clusterId) throws IOException {
        for (String id : ids().reversed()) {
            if (clusterOf(id).equals(Optional.of(clusterId))) {
                return Optional.of(id);
            }
        }
        return Optional.empty();
    }

    private Optional<String> clusterOf(String id) throws IOException {
        try {
            return Optional.of(manifest(id).getClusterId());
        } catch (Damaged e) {
            return Optional.empty();
        }
    }

    static Instant timeOf(String name) {
        return NAME.parse(name, Instant::from);
    }

    void putPoint(String id, RestorePoint point) throws IOException {
        putChecked(pointKey(id, Instant.ofEpochMilli(point.getMillis())), point);
    }

    /** Stores a chunk and returns its digest. */
    String putChunk(byte[] content) throws IOException {
        String digest = digest(content);
        store.put(chunkKey(digest), content);
        return digest;
    }

    /** Those of the chunks that are still there: a bucket's lifecycle rule may have deleted old ones. */
    Set<String> existing(Collection<String> digests) throws IOException {
        Set<String> found = new HashSet<>();
        for (String folder : digests.stream()
                .filter(DIGEST.asMatchPredicate())
                .map(Repository::chunkFolder)
                .distinct()
                .toList()) {
            found.addAll(store.list(folder));
        }
        found.retainAll(new HashSet<>(digests));
        return found;
    }

    byte[] chunk(String digest) throws IOException {
        return checked(chunkKey(digest), digest, store.get(chunkKey(digest)));
    }

    /** The newest restore point of a backup at which every tablet had a leader. */
    public Optional<Instant> lastCompleteTime(String id) throws IOException {
        List<Instant> times = times(id);
        for (int i = times.size() - 1; i >= 0; i--) {
            if (incompleteTablets(id, times.get(i)).isEmpty()) {
                return Optional.of(times.get(i));
            }
        }
        return Optional.empty();
    }

    /** The tablets that had no leader at a restore point. */
    public List<Integer> incompleteTablets(String id, Instant point) throws IOException {
        return point(id, point).getIncompleteTabletIdsList();
    }

    /** Deletes all but the newest backups of a cluster, with the chunks that only they use. Returns the deleted ids. */
    List<String> keepNewest(String clusterId, int count) throws IOException {
        List<String> all = ids();
        List<String> own = new ArrayList<>();
        for (String id : all) {
            if (manifest(id).getClusterId().equals(clusterId)) {
                own.add(id);
            }
        }
        List<String> old = expired(own, count);
        if (old.isEmpty()) {
            return old;
        }
        Set<String> unused = new HashSet<>();
        for (String id : old) {
            unused.addAll(chunksOf(id));
        }
        for (String id : all) {
            if (!old.contains(id)) {
                unused.removeAll(chunksOf(id));
            }
        }
        for (String id : old) {
            store.delete("backups/" + id);
            for (Instant time : times(id)) {
                store.delete(pointKey(id, time));
            }
        }
        for (String digest : unused) {
            store.delete(chunkKey(digest));
        }
        return old;
    }

    /**
     * Only complete backups count. The last backup before a tablet was abandoned never expires, nor does the last
     * complete one, because nothing else has that tablet's data.
     */
    private List<String> expired(List<String> ids, int count) throws IOException {
        List<String> complete = new ArrayList<>();
        Set<String> kept = new HashSet<>();
        Map<Integer, Long> generations = new HashMap<>();
        for (int i = 0; i < ids.size(); i++) {
            for (TabletSnapshot tablet : manifest(ids.get(i)).getTabletsList()) {
                long generation = Math.max(0, tablet.getIndex()) >> GENERATION_SHIFT;
                if (generation
                        > Objects.requireNonNullElse(generations.put(tablet.getTabletId(), generation), generation)) {
                    kept.add(ids.get(i - 1));
                    kept.addAll(complete.subList(Math.max(0, complete.size() - 1), complete.size()));
                }
            }
            if (lastCompleteTime(ids.get(i)).isPresent()) {
                complete.add(ids.get(i));
            }
        }
        int end = complete.size() < count ? 0 : ids.indexOf(complete.get(complete.size() - count));
        return ids.subList(0, end).stream().filter(id -> !kept.contains(id)).toList();
    }

    private Set<String> chunksOf(String id) throws IOException {
        Set<String> chunks = new HashSet<>(manifest(id).getTierChunksList());
        manifest(id)
                .getTabletsList()
                .forEach(tablet -> tablet.getFilesList().forEach(file -> chunks.addAll(file.getChunksList())));
        for (Instant time : times(id)) {
            point(id, time).getLogsList().forEach(range -> {
                chunks.addAll(range.getChunksList());
                chunks.addAll(range.getTailChunksList());
            });
        }
        return chunks;
    }

    private List<String> names(String folder) throws IOException {
        return store.list(folder).stream().filter(NAMES.asMatchPredicate()).toList();
    }

    private void putChecked(String key, MessageLite message) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        byte[] content = message.toByteArray();
        out.writeBytes(digest(content).getBytes(StandardCharsets.US_ASCII));
        out.writeBytes(content);
        store.put(key, out.toByteArray());
    }

    private byte[] getChecked(String key) throws IOException {
        byte[] stored = store.get(key);
        int start = Math.min(DIGEST_CHARS, stored.length);
        return checked(
                key,
                new String(stored, 0, start, StandardCharsets.US_ASCII),
                Arrays.copyOfRange(stored, start, stored.length));
    }

    private static byte[] checked(String key, String digest, byte[] content) throws IOException {
        if (!digest(content).equals(digest)) {
            throw new Damaged(key);
        }
        return content;
    }

    private static String digest(byte[] content) {
        return Hashing.sha256().hashBytes(content).toString();
    }

    private static String pointKey(String id, Instant time) {
        return "points/" + id + "/" + NAME.format(time);
    }

    private static String chunkKey(String digest) throws IOException {
        if (!DIGEST.matcher(digest).matches()) {
            throw new IOException("a backup names an invalid chunk");
        }
        return chunkFolder(digest) + "/" + digest;
    }

    private static String chunkFolder(String digest) {
        return "chunks/" + digest.substring(0, 2);
    }

    @Override
    public void close() {
        store.close();
    }
}
