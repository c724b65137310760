package io.sluice.client.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.api.v1.BackupManifest;
import io.sluice.api.v1.ListTierObjectsResponse;
import io.sluice.api.v1.RestorePoint;
import io.sluice.api.v1.TierHold;
import io.sluice.client.SluiceException;
import io.sluice.objects.DirectoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TierHolderTest {
    private static final long MINUTE = 60_000;

    private final List<TierHold> holds = new ArrayList<>();
    private final Path root;
    private final Repository repository;
    private final TierHolder holder;
    private boolean tierIsDown;

    TierHolderTest(@TempDir Path root) {
        this.root = root;
        repository = new Repository(new DirectoryStore(root));
        holder = new TierHolder(repository, "daily", "own", this::put, warning -> {});
    }

    @Test
    void aHoldReachesBeyondEveryPointOfAnUnfinishedBackup() throws IOException {
        for (long millis = MINUTE; millis < 60 * MINUTE; millis += MINUTE) {
            holder.cover(point(millis));

            assertThat(last().getFromMillis()).isEqualTo(MINUTE);
            assertThat(last().getUntilMillis()).isGreaterThan(millis + MINUTE);
        }
        assertThat(holds).hasSize(12).allMatch(hold -> hold.getName().equals(last().getName()));
    }

    @Test
    void aHoldFollowsTheOldestBackupOfItsCluster() throws IOException {
        backUp("original", MINUTE, "original");
        backUp("own", 2 * MINUTE, "original");
        backUp("own", 3 * MINUTE, "own");
        holder.cover(point(3 * MINUTE));
        assertThat(last().getFromMillis()).isEqualTo(2 * MINUTE);
        assertThat(last().getOriginalClusterIdsList()).containsExactly("original");

        repository.keepNewest("own", 1);
        holder.renew();

        assertThat(last().getFromMillis()).isEqualTo(3 * MINUTE);
        assertThat(last().getOriginalClusterIdsList()).isEmpty();
    }

    @Test
    void aDamagedBackupStopsNoLaterOneAndStaysHeld() throws IOException {
        backUp("own", MINUTE, "original");
        backUp("own", 2 * MINUTE, "original");
        Files.writeString(root.resolve("backups/" + Repository.idOf(point(MINUTE))), "damaged");

        holder.cover(point(3 * MINUTE));

        assertThat(last().getFromMillis()).isEqualTo(MINUTE);
        assertThat(last().getOriginalClusterIdsList()).containsExactly("original");
    }

    @Test
    void aCopyOfALocationGetsAHoldOfItsOwn() throws IOException {
        holder.cover(point(MINUTE));
        for (String location : List.of("./daily/", "monthly")) {
            new TierHolder(repository, location, "own", this::put, warning -> {}).cover(point(MINUTE));
        }

        assertThat(holds.get(0).getName())
                .isEqualTo(holds.get(1).getName())
                .isNotEqualTo(holds.get(2).getName());
    }

    @Test
    void aHoldThatFailsIsReportedAndTriedAgain() throws IOException {
        tierIsDown = true;
        holder.cover(point(MINUTE));
        assertThat(holder.renew()).isFalse();

        tierIsDown = false;
        holder.cover(point(2 * MINUTE));

        assertThat(last().getFromMillis()).isEqualTo(MINUTE);
    }

    private boolean put(TierHold hold) {
        if (tierIsDown) {
            throw new SluiceException.Unavailable("down");
        }
        return holds.add(hold);
    }

    private TierHold last() {
        return holds.get(holds.size() - 1);
    }

    private void backUp(String cluster, long millis, String folder) throws IOException {
        ListTierObjectsResponse.Builder objects = ListTierObjectsResponse.newBuilder();
        objects.addObjectsBuilder().setKey(folder + "/1/0/1-a");
        String id = Repository.idOf(point(millis));
        repository.putPoint(id, point(millis));
        repository.putManifest(
                id,
                BackupManifest.newBuilder()
                        .setClusterId(cluster)
                        .addTierChunks(repository.putChunk(objects.build().toByteArray()))
                        .build());
    }

    private static RestorePoint point(long millis) {
        RestorePoint.Builder point = RestorePoint.newBuilder().setMillis(millis);
        point.getNeedsBuilder().setTierLocation("/tier");
        return point.build();
    }
}
