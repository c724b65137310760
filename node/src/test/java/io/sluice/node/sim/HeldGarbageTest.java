package io.sluice.node.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.api.v1.TierHold;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.leader.stream.tier.ClusterBlocks;
import io.sluice.node.leader.stream.tier.MeteredStore;
import io.sluice.node.leader.stream.tier.Ownership;
import io.sluice.node.leader.stream.tier.StoreIdentity;
import io.sluice.node.leader.stream.tier.TabletTier;
import io.sluice.node.leader.stream.tier.Tier;
import io.sluice.node.leader.stream.tier.TierPolicy;
import io.sluice.node.leader.stream.tier.TierReport;
import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.TierGarbage;
import io.sluice.objects.DirectoryStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which garbage of the tier the holds of backups keep. Each hold reaches from 100 to 200. */
final class HeldGarbageTest {
    private final SimulatedRouter router =
            new SimulatedRouter(1, Machines::create, MemoryReplicaStore::new, (command, reply, rows) -> {});
    private final SimulatedTierLog log = new SimulatedTierLog(router, new TabletId(1));
    private final DirectoryStore files;
    private final Tier tier;

    HeldGarbageTest(@TempDir Path root) throws IOException {
        router.form();
        router.await(router.pause(1_000));
        files = new DirectoryStore(root.resolve("tier"));
        var store = new MeteredStore(Optional.of(files), new SimpleMeterRegistry());
        var blocks = new ClusterBlocks(BlockingRouter.of(router));
        var policy = new TierPolicy("own", List.of("adopted"), 1_000);
        var place = new StoreIdentity.Place("own", new NodeId("n1"), "tier", root.resolve("marker"));
        tier = new Tier(
                store,
                policy,
                new StoreIdentity(place, store, blocks, new TierReport(), Map::of),
                new Ownership(policy, store, blocks, router.tasks::nowMillis),
                blocks,
                UnaryOperator::identity);
    }

    @ParameterizedTest
    @CsvSource({
        "own, none, own, 1-a-200, 100, true",
        "own, none, own, 1-a, 300, true",
        "own, none, own, 1-a-201, 300, false",
        "own, none, own, 1-a-50, 99, false",
        "restored, own, own, 1-a-50, 99, true",
        "restored, own, own, 1-a-201, 300, false",
        "adopted, none, adopted, 1-a-50, 300, true",
        "stranger, none, own, 1-a-50, 300, false",
    })
    void anObjectStaysIfARestorePointMayNeedIt(
            String backedUp, String original, String folder, String name, long dueMillis, boolean stays)
            throws IOException {
        tier.holds().put(hold(backedUp).addOriginalClusterIds(original).build());
        addGarbage(folder + "/1/0/" + name, dueMillis);

        deleteGarbage();
        assertThat(files.list(folder + "/1/0")).hasSize(stays ? 1 : 0);

        tier.holds().delete("daily");
        deleteGarbage();
        assertThat(files.list(folder + "/1/0")).isEmpty();
    }

    @Test
    void pagesOfHeldObjectsDelayNoOther() throws IOException {
        tier.holds().put(hold("own").build());
        for (int i = 0; i < 210; i++) {
            log.execute(new StreamCommand.PlanObject(new ResourceId(1), new TierGarbage(300, "own/1/0/" + i + "-a")));
        }
        addGarbage("own/1/0/999-a-250", 400);

        deleteGarbage();

        assertThat(files.list("own/1/0")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "name: \"dai"})
    void aDamagedHoldKeepsEverything(String text) throws IOException {
        files.put("holds/daily", text.getBytes(StandardCharsets.UTF_8));
        addGarbage("own/1/0/1-a-50", 99);

        assertThatThrownBy(this::deleteGarbage).hasMessageContaining("holds/daily in the tier is damaged");

        assertThat(files.list("own/1/0")).hasSize(1);
    }

    private static TierHold.Builder hold(String cluster) {
        return TierHold.newBuilder()
                .setName("daily")
                .setClusterId(cluster)
                .setFromMillis(100)
                .setUntilMillis(200);
    }

    private void addGarbage(String object, long dueMillis) throws IOException {
        files.put(object, new byte[1]);
        log.execute(new StreamCommand.PlanObject(new ResourceId(1), new TierGarbage(dueMillis, object)));
    }

    private void deleteGarbage() throws IOException {
        Optional<TierGarbage> passed = Optional.of(TierGarbage.START);
        while (passed.isPresent()) {
            passed = new TabletTier(log, tier).deleteGarbage(passed.get());
        }
    }
}
