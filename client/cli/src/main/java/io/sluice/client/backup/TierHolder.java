package io.sluice.client.backup;

import io.sluice.api.v1.BackupManifest;
import io.sluice.api.v1.ListTierObjectsResponse;
import io.sluice.api.v1.RestorePoint;
import io.sluice.api.v1.TierHold;
import io.sluice.client.SluiceException;
import io.sluice.objects.ObjectStore;
import io.sluice.objects.TierLayout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Has the tier keep the objects that a cluster's backups at one location need. A backup goes on while the tier is down,
 * because no object is deleted then.
 */
final class TierHolder {
    /** How far a hold reaches beyond a restore point. That covers the clocks' skew, and the next points. */
    private static final long AHEAD_MILLIS = TimeUnit.MINUTES.toMillis(10);

    private static final long RETRY_MILLIS = TimeUnit.MINUTES.toMillis(1);

    private final Repository repository;
    private final TierHold.Builder hold;
    private final Predicate<TierHold> node;
    private final Consumer<String> out;

    /** The oldest and the newest restore point of this run; 0 unless the cluster has a tier. */
    private long firstMillis;

    private long lastMillis;
    private long renewalMillis;

    /** The backup from which the hold has its start and its original clusters. */
    private Optional<String> oldest = Optional.empty();

    /** {@code node} stores a hold, or returns false if its release cannot. */
    TierHolder(
            Repository repository, String location, String clusterId, Predicate<TierHold> node, Consumer<String> out) {
        this.repository = repository;
        this.hold = TierHold.newBuilder().setClusterId(clusterId).setLocation(canonical(location));
        this.node = node;
        this.out = out;
    }

    private static String canonical(String location) {
        return location.startsWith("s3://")
                ? location.replaceAll("/+$", "")
                : Path.of(location).toAbsolutePath().normalize().toString();
    }

    /** To be called for each new restore point, also while its backup is unfinished. */
    void cover(RestorePoint point) throws IOException {
        if (point.getNeeds().getTierLocation().isEmpty()) {
            return;
        }
        firstMillis = firstMillis == 0 ? point.getMillis() : firstMillis;
        lastMillis = Math.max(lastMillis, point.getMillis());
        if (lastMillis >= renewalMillis) {
            renew();
        }
    }

    /** Fits the hold to the backups that exist now. Returns false if that has failed. */
    boolean renew() throws IOException {
        if (lastMillis == 0) {
            return true;
        }
        Optional<String> found = repository.oldest(hold.getClusterId());
        if (found.isEmpty()) {
            hold.setFromMillis(firstMillis);
        } else if (!found.equals(oldest)) {
            hold.setFromMillis(Repository.timeOf(found.get()).toEpochMilli())
                    .clearOriginalClusterIds()
                    .addAllOriginalClusterIds(originals());
        }
        oldest = found;
        hold.setName(repository.holdName(hold.getClusterId(), hold.getLocation()))
                .setUntilMillis(lastMillis + AHEAD_MILLIS);
        try {
            if (!node.test(hold.build())) {
                out.accept("until all nodes are upgraded, the tier keeps a backup's objects only for tier.deleteDelay");
            }
            renewalMillis = lastMillis + AHEAD_MILLIS / 2;
            return true;
        } catch (SluiceException.Unavailable e) {
            out.accept("the backup does not hold its objects in the tier yet: " + e.getMessage());
            renewalMillis = lastMillis + RETRY_MILLIS;
            return false;
        }
    }

    /** A cluster gains no objects of others after its restore, so its oldest whole backup names all their folders. */
    private Set<String> originals() throws IOException {
        for (String id : repository.ids()) {
            try {
                BackupManifest manifest = repository.manifest(id);
                if (manifest.getClusterId().equals(hold.getClusterId())) {
                    return originals(manifest);
                }
            } catch (Repository.Damaged | ObjectStore.Missing e) {
                out.accept("the backup " + id + " cannot be restored: " + e.getMessage());
            }
        }
        return Set.of();
    }

    private Set<String> originals(BackupManifest manifest) throws IOException {
        Set<String> folders = new TreeSet<>();
        for (String digest : manifest.getTierChunksList()) {
            ListTierObjectsResponse.parseFrom(repository.chunk(digest))
                    .getObjectsList()
                    .forEach(object -> folders.add(TierLayout.folderOf(object.getKey())));
        }
        folders.remove(hold.getClusterId());
        return folders;
    }
}
