package io.sluice.client.backup;

import com.google.common.hash.Hashing;
import io.sluice.api.v1.AdminServiceGrpc;
import io.sluice.api.v1.ListTierObjectsResponse;
import io.sluice.api.v1.NodeStatus;
import io.sluice.api.v1.TierServiceGrpc;
import io.sluice.api.v1.TieredObject;
import io.sluice.client.ClientConfig;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.objects.ObjectStore;
import io.sluice.objects.TierLayout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Copies a running cluster's tier to another store. After a first pass it marks the old store as moved, which stops
 * uploads and deletions there, and then copies what has come meanwhile. It deletes no object, and can be repeated.
 */
public final class TierMove {
    /** For an upload that has just passed its last look at the store, and is being committed. */
    private static final long SETTLE_SECONDS = 3;

    private final ObjectStore from;
    private final ObjectStore to;
    private final ByteProgress progress;
    private final Consumer<String> out;

    /** Hashes of the keys that are done; a tier may have millions. */
    private final Set<Long> done = new HashSet<>();

    private final Set<String> folders = new TreeSet<>();
    private long bad;

    /** How many objects the cluster needs, and how many of them neither store has intact. */
    public record Result(long objects, long bad) {}

    public TierMove(ObjectStore from, ObjectStore to, Consumer<String> out) {
        this.from = from;
        this.to = to;
        this.out = out;
        this.progress = new ByteProgress(out, "copied");
    }

    /** {@code target} names the new store in the messages of nodes that still use the old one. */
    public Result run(SluiceClient client, ClientConfig config, String target)
            throws IOException, InterruptedException {
        String cluster =
                client.services().call(TierServiceGrpc.getDescribeTierMethod()).getClusterId();
        requireTwoStores(cluster);
        NodeStatus member = client.services().call(AdminServiceGrpc.getListNodesMethod()).getNodesList().stream()
                .filter(one -> one.getReachable() && one.getMemberState().equals("ACTIVE"))
                .findFirst()
                .orElseThrow(() -> new SluiceException.Unavailable("no active node is reachable"));
        try (SourceNode node = new SourceNode(config, member, cluster)) {
            copyObjects(node);
            from.put(TierLayout.moved(cluster), target.getBytes(StandardCharsets.UTF_8));
            TimeUnit.SECONDS.sleep(SETTLE_SECONDS);
            copyObjects(node);
        }
        folders.add(cluster);
        for (String folder : folders) {
            copyIfPresent(TierLayout.owner(folder));
            TierObjects.copyLeases(from, to, folder);
        }
        for (String hold : from.list(TierLayout.HOLDS)) {
            copyIfPresent(TierLayout.HOLDS + "/" + hold);
        }
        // For a store that will be mounted at the old path.
        copyIfPresent(TierLayout.identity(cluster));
        for (NodeStatus one :
                client.services().call(AdminServiceGrpc.getListNodesMethod()).getNodesList()) {
            copyIfPresent(TierLayout.markers(cluster) + "/" + one.getNodeId());
        }
        to.delete(TierLayout.moved(cluster));
        return new Result(done.size(), bad);
    }

    private void requireTwoStores(String cluster) throws IOException {
        if (from.list(TierLayout.markers(cluster)).isEmpty()) {
            throw new IOException(
                    "the tier of the cluster " + cluster + " is not visible from here; mount it, or name it by --from");
        }
        String probe = ".probe-" + UUID.randomUUID();
        to.put(TierLayout.markers(cluster) + "/" + probe, new byte[1]);
        boolean same = from.list(TierLayout.markers(cluster)).contains(probe);
        to.delete(TierLayout.markers(cluster) + "/" + probe);
        if (same) {
            throw new IOException("the tier is in that store already");
        }
    }

    private void copyObjects(SourceNode node) throws IOException {
        for (ListTierObjectsResponse page : node.tierObjects(false)) {
            for (TieredObject object : page.getObjectsList()) {
                if (done.add(
                        Hashing.sha256().hashUnencodedChars(object.getKey()).asLong())) {
                    copy(object);
                }
            }
        }
    }

    private void copy(TieredObject object) throws IOException {
        Optional<byte[]> content = TierObjects.read(to, object);
        if (content.isEmpty()) {
            content = TierObjects.read(from, object);
            if (content.isEmpty()) {
                bad++;
                out.accept(object.getKey() + " is missing or damaged");
                return;
            }
            TierObjects.write(to, object, content.get());
        }
        folders.add(TierLayout.folderOf(object.getKey()));
        progress.add(content.get().length);
    }

    private void copyIfPresent(String key) throws IOException {
        try {
            byte[] content = from.get(key);
            if (!exists(key)) {
                to.put(key, content);
            }
        } catch (ObjectStore.Missing expected) {
            // Most folders have no other owner, and a new node has no marker.
        }
    }

    /** A node that has restarted since an earlier run has a newer marker in the new store. */
    private boolean exists(String key) throws IOException {
        int slash = key.lastIndexOf('/');
        return to.list(key.substring(0, slash)).contains(key.substring(slash + 1));
    }
}
