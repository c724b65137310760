package io.sluice.node.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.leader.stream.ShardSetup;
import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A stream whose creator died after defining it. */
final class ShardSetupTest {
    private static final ResourceName NAME = new ResourceName(ResourceKind.STREAM, SimulatedRouter.ACCOUNT, "s");
    private static final ResourceId STREAM = new ResourceId(1);

    private final SimulatedRouter router =
            new SimulatedRouter(1, Machines::create, MemoryReplicaStore::new, (command, reply, rows) -> {});

    @BeforeEach
    void define() {
        router.form();
        router.await(router.send(TabletId.CATALOG, new CatalogCommand.Reserve(NAME)));
        router.await(
                router.send(TabletId.CATALOG, new StreamCommand.Define(STREAM, 2, new TreeMap<>(), new TreeMap<>())));
    }

    @Test
    @SuppressWarnings("DistinctVarargsChecker") // two runs of the same setup race
    void twoNodesMayCompleteItAtOnce() {
        assertThat(router.known(NAME)).isEmpty();

        router.await(CompletableFuture.allOf(
                new ShardSetup(router, STREAM, 0).run(), new ShardSetup(router, STREAM, 0).run()));

        assertThat(router.known(NAME)).isPresent();
        assertThat(shards()).hasOnlyElementsOfType(StreamReply.Position.class);
    }

    @Test
    void aSetupAfterTheDeletionLeavesNoShards() {
        router.await(router.send(TabletId.CATALOG, new CatalogCommand.Retire(STREAM)));

        assertThat(router.await(new ShardSetup(router, STREAM, 0).run())).isInstanceOf(Reply.Rejected.class);
        assertThat(shards()).hasOnlyElementsOfType(Reply.Rejected.class);
    }

    private List<Reply> shards() {
        return Stream.of(0, 1)
                .map(shard ->
                        router.await(router.query(new TabletId(shard + 1), new StreamQuery.Seek(STREAM, shard, 0), 0)))
                .toList();
    }
}
