package io.sluice.node.leader.stream.tier;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import io.sluice.node.leader.stream.tier.ClusterBlocks.StoredObject;
import io.sluice.node.model.NodeId;
import io.sluice.node.storage.file.SmallFile;
import io.sluice.objects.TierLayout;
import io.sluice.peer.v1.TierStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Makes sure that the store is the one that has the cluster's objects, and that all nodes use it.
 *
 * <p>Each node has a marker there, with a number that it raises after each upload and remembers in its data directory.
 * So it notices an empty mount point, or a copy that lacks its last upload. The marker also has a token of the process.
 * Nodes compare each other's markers with what their statuses say, so a copied marker proves nothing. Methods block.
 */
public final class StoreIdentity {
    private static final Pattern MARKER = Pattern.compile("(\\d{1,18}) (\\S+)");
    private static final String OF_EARLIER_RELEASES = "\0";
    private static final String ACCEPTED = "accepted ";
    private static final String REMEDY =
            "; mount or complete it, or run 'sluice tier accept' if the former store is lost";
    private static final int SAMPLES = 10;
    private static final int CONFIRMATION_POLLS = 100;
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Several times the interval at which an idle node looks at its marker. */
    private static final long TWIN_NANOS = TimeUnit.MINUTES.toNanos(5);

    private final Place place;
    private final MeteredStore store;
    private final ClusterBlocks blocks;
    private final TierReport report;
    private final Supplier<Map<NodeId, TierStatus>> peers;
    private String knownLocation = "";
    private boolean unrecordedUpload;
    private boolean claimed;

    /** When another process last wrote this node's marker. */
    private OptionalLong twinSeenNanos = OptionalLong.empty();

    /** This node, its configured store, and the file in which it remembers its marker. */
    public record Place(String clusterId, NodeId node, String location, Path file) {}

    private record Marker(long sequence, String token) {
        static Optional<Marker> parse(String text) {
            Matcher parts = MARKER.matcher(text);
            return parts.matches()
                    ? Optional.of(new Marker(Long.parseLong(parts.group(1)), parts.group(2)))
                    : Optional.empty();
        }
    }

    /** {@code peers} gives the statuses of the other running voters. */
    public StoreIdentity(
            Place place,
            MeteredStore store,
            ClusterBlocks blocks,
            TierReport report,
            Supplier<Map<NodeId, TierStatus>> peers)
            throws IOException {
        this.place = place;
        this.store = store;
        this.blocks = blocks;
        this.report = report;
        this.peers = peers;
        String[] lines = Files.exists(place.file)
                ? new String(Files.readAllBytes(place.file), StandardCharsets.UTF_8).split("\n", 3)
                : new String[0];
        if (lines.length == 3 && lines[0].equals(place.clusterId) && lines[1].matches("\\d{1,18}")) {
            report.sequence.set(Long.parseLong(lines[1]));
            knownLocation = lines[2];
        }
    }

    /** Throws unless this node's store is the cluster's. */
    public synchronized void requireOwn() throws IOException {
        try {
            checkAndClaim();
            requireNoTwin();
        } finally {
            report.markStarted();
        }
    }

    private void checkAndClaim() throws IOException {
        String text = store.findText(key(place.node)).orElse("");
        Optional<Marker> marker = Marker.parse(text).filter(found -> found.sequence >= report.sequence.get());
        if (!text.equals(ACCEPTED + report.token)) {
            if (knownLocation.isEmpty()) {
                requireTraces();
            } else if (!knownLocation.equals(place.location)) {
                requireAllObjects();
            } else if (marker.isEmpty()
                    && !text.equals(OF_EARLIER_RELEASES)
                    && !(text.isEmpty() && hasMarkerOfAPeer())) {
                throw new IOException(place.location
                        + " is not the store that this node has written to, or an older copy of it" + REMEDY);
            }
        }
        boolean isOwn = marker.filter(found -> found.token.equals(report.token)).isPresent();
        if (claimed && marker.isPresent() && !isOwn) {
            twinSeenNanos = OptionalLong.of(System.nanoTime());
        }
        if (!isOwn || !knownLocation.equals(place.location)) {
            // A node on an older copy of the disk must not lower the number: the original would blame the store.
            marker.ifPresent(found -> report.sequence.set(found.sequence));
            claim();
        }
    }

    /**
     * A node that runs on a copy of this one's data directory has the same cluster id, so no lease keeps the two from
     * deleting each other's objects. Each goes on claiming the marker, so both notice for as long as both run.
     */
    private void requireNoTwin() throws IOException {
        if (twinSeenNanos.isPresent() && System.nanoTime() - twinSeenNanos.getAsLong() < TWIN_NANOS) {
            throw new IOException("another process uses " + place.location + " as " + place.node
                    + " of this cluster; stop the one that runs on a copy of the data directory");
        }
    }

    /** Throws unless all running nodes use the cluster's store. */
    public void requireShared() throws IOException {
        requireOwn();
        for (Map.Entry<NodeId, TierStatus> peer : peers.get().entrySet()) {
            if (!hasMarker(peer.getKey(), peer.getValue())) {
                throw new IOException(peer.getKey() + " has left no marker in " + place.location
                        + " since its start or its last upload; is its tier.location the same?");
            }
        }
        requireNotMoved();
    }

    /** To be called between an upload and its commit, because the mount may have gone in between. */
    public synchronized void checkUpload() throws IOException {
        requireOwn();
        requireNotMoved();
        unrecordedUpload = true;
    }

    /** Raises the marker's number if an object was uploaded since. No local copy may be deleted before that. */
    public synchronized void recordUploads() throws IOException {
        if (unrecordedUpload) {
            requireOwn();
            mark();
            unrecordedUpload = false;
        }
    }

    /** Returns once the other nodes have seen this node's last upload in their own store. */
    public void awaitConfirmation() throws IOException {
        requireShared();
        recordUploads();
        long sequence = report.sequence.get();
        for (int poll = 0; ; poll++) {
            List<NodeId> behind = peers.get().entrySet().stream()
                    .filter(peer -> !peer.getValue().getToken().isEmpty()
                            && peer.getValue().getSeenOrDefault(place.node.value(), 0) < sequence)
                    .map(Map.Entry::getKey)
                    .toList();
            if (behind.isEmpty()) {
                return;
            }
            if (poll == CONFIRMATION_POLLS) {
                throw new IOException(behind + " do not see this node's uploads, so local records are kept");
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    /** Whether another node has written a marker that this one has not read. Does not block. */
    boolean hasNews() {
        return peers.get().entrySet().stream()
                .anyMatch(peer -> peer.getValue().getSequence()
                        != report.seen.getOrDefault(peer.getKey().value(), 0L));
    }

    /** Has the running nodes that see this store take it for the cluster's, whatever it lacks. */
    public synchronized void accept() throws IOException {
        if (store.findText(TierLayout.moved(place.clusterId)).isPresent()) {
            store.delete(TierLayout.moved(place.clusterId));
        }
        for (Map.Entry<NodeId, TierStatus> peer : peers.get().entrySet()) {
            if (!hasMarker(peer.getKey(), peer.getValue())) {
                store.putText(key(peer.getKey()), ACCEPTED + peer.getValue().getToken());
            }
        }
        twinSeenNanos = OptionalLong.empty();
        claim();
    }

    private void requireNotMoved() throws IOException {
        Optional<String> target = store.findText(TierLayout.moved(place.clusterId));
        if (target.isPresent()) {
            throw new IOException("the tier has moved to " + target.get()
                    + "; set tier.location and restart, or cancel with 'sluice tier accept'");
        }
    }

    /** A new node needs a sign of the cluster, unless that has no objects. A restored cluster has no markers yet. */
    private void requireTraces() throws IOException {
        if (!store.list(TierLayout.markers(place.clusterId)).isEmpty()) {
            return;
        }

        List<StoredObject> samples =
                ImmutableList.copyOf(Iterables.limit(blocks.from(ClusterBlocks.Cursor.FIRST), SAMPLES));
        for (StoredObject sample : samples) {
            if (store.has(sample.blocks().get(0))) {
                return;
            }
        }
        if (!samples.isEmpty()) {
            throw lacks(samples.get(0));
        }
    }

    private void requireAllObjects() throws IOException {
        String listed = "";
        Set<String> names = Set.of();
        for (StoredObject object : blocks.from(ClusterBlocks.Cursor.FIRST)) {
            String folder = object.key().substring(0, object.key().lastIndexOf('/'));
            if (!folder.equals(listed)) {
                listed = folder;
                names = Set.copyOf(store.list(folder));
            }
            if (!names.contains(object.key().substring(folder.length() + 1))
                    && !store.has(object.blocks().get(0))) {
                throw lacks(object);
            }
        }
    }

    private IOException lacks(StoredObject object) {
        return new IOException(place.location + " lacks the object " + object.key() + REMEDY);
    }

    /** Then this node's first marker went elsewhere, or it was down when the store was accepted. */
    private boolean hasMarkerOfAPeer() throws IOException {
        for (Map.Entry<NodeId, TierStatus> peer : peers.get().entrySet()) {
            if (hasMarker(peer.getKey(), peer.getValue())) {
                return true;
            }
        }
        return false;
    }

    private boolean hasMarker(NodeId node, TierStatus status) throws IOException {
        Optional<String> text = store.findText(key(node));
        if (status.getToken().isEmpty()) {
            return text.isPresent(); // it is starting
        }
        Optional<Marker> fresh = text.flatMap(Marker::parse)
                .filter(marker -> marker.token.equals(status.getToken()) && marker.sequence >= status.getSequence());
        report.seen.put(node.value(), fresh.map(Marker::sequence).orElse(0L));
        return fresh.isPresent();
    }

    private void claim() throws IOException {
        store.putText(TierLayout.identity(place.clusterId), place.clusterId);
        mark();
        claimed = true;
    }

    /** The store comes first, so that after a crash it is never behind the file. */
    private void mark() throws IOException {
        long sequence = report.sequence.get() + 1;
        store.putText(key(place.node), sequence + " " + report.token);
        if (store.findText(TierLayout.identity(place.clusterId)).isEmpty()) {
            throw new IOException(place.location + " lacks " + TierLayout.identity(place.clusterId) + REMEDY);
        }
        SmallFile.write(place.file, place.clusterId + "\n" + sequence + "\n" + place.location);
        knownLocation = place.location;
        report.sequence.set(sequence);
    }

    private String key(NodeId node) {
        return TierLayout.markers(place.clusterId) + "/" + node;
    }
}
