package io.sluice.client.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.hash.Hashing;
import io.sluice.api.v1.TieredObject;
import io.sluice.api.v1.TieredRange;
import io.sluice.objects.DirectoryStore;
import io.sluice.objects.ObjectStore;
import io.sluice.objects.TierLayout;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TierObjectsTest {
    private final ObjectStore from;
    private final ObjectStore to;

    TierObjectsTest(@TempDir Path root) {
        from = new DirectoryStore(root.resolve("from"));
        to = new DirectoryStore(root.resolve("to"));
    }

    @Test
    void aCopyThatReadsBackDamagedIsRefusedAndDeleted() throws IOException {
        byte[] content = "records".getBytes(UTF_8);
        TieredObject object = TieredObject.newBuilder()
                .setKey("cluster/1/0/object")
                .addRanges(TieredRange.newBuilder()
                        .setSize(content.length)
                        .setCrc32C(Hashing.crc32c().hashBytes(content).asInt()))
                .build();

        assertThatThrownBy(() -> TierObjects.write(to, object, "recorda".getBytes(UTF_8)))
                .hasMessageContaining("damaged the copy of cluster/1/0/object");
        assertThat(to.list("cluster/1/0")).isEmpty();

        TierObjects.write(to, object, content);
        assertThat(to.get(object.getKey())).isEqualTo(content);
    }

    @Test
    void theNewStoreGetsTheLaterEndOfEachLease() throws IOException {
        from.put(lease("absent"), "10".getBytes(UTF_8));
        from.put(lease("renewed-in-old"), "10".getBytes(UTF_8));
        to.put(lease("renewed-in-old"), "9".getBytes(UTF_8));
        from.put(lease("renewed-in-new"), "10".getBytes(UTF_8));
        to.put(lease("renewed-in-new"), "11".getBytes(UTF_8));

        TierObjects.copyLeases(from, to, "original");

        assertThat(to.get(lease("absent"))).asString(UTF_8).isEqualTo("10");
        assertThat(to.get(lease("renewed-in-old"))).asString(UTF_8).isEqualTo("10");
        assertThat(to.get(lease("renewed-in-new"))).asString(UTF_8).isEqualTo("11");
    }

    private static String lease(String cluster) {
        return TierLayout.leases("original") + "/" + cluster;
    }
}
