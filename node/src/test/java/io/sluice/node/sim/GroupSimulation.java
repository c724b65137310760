package io.sluice.node.sim;

import io.sluice.api.v1.CreateStreamRequest;
import io.sluice.api.v1.StreamServiceGrpc;
import io.sluice.node.command.Command;
import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.ConsumerQuery;
import io.sluice.node.command.ConsumerReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.leader.stream.ShardSetup;
import io.sluice.node.machine.Machine;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.ConsumerGroup;
import io.sluice.node.model.stream.GroupMember;
import io.sluice.node.model.stream.LeaseState;
import io.sluice.node.model.stream.ShardLease;
import io.sluice.node.model.stream.ShardPlacement;
import io.sluice.node.model.stream.ShardPosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Members join, leave and checkpoint with what they knew a while ago, as shards split and merge and the catalog's
 * replicas fail. Each command is compared with the group before and after it.
 */
final class GroupSimulation {
    private static final ResourceId STREAM = new ResourceId(1);
    private static final String GROUP = "g";

    private final SimulatedRouter router;
    private final SeededRandom random;
    private final List<ShardLease> everOwned = new ArrayList<>();
    private final Set<Integer> finished = new TreeSet<>();
    private int fenced;
    private long members;

    record Result(int finishedShards, int fencedCheckpoints) {}

    GroupSimulation(long seed, Supplier<Machine> machines) {
        router = new SimulatedRouter(seed, machines, MemoryReplicaStore::new, (command, reply, rows) -> {});
        random = router.random;
        router.form();
        router.await(new SimulatedStreams(router, 0)
                .call(
                        StreamServiceGrpc.getCreateStreamMethod(),
                        CreateStreamRequest.newBuilder()
                                .setStreamName("s")
                                .setShardCount(3)
                                .build()));
        router.await(router.send(TabletId.CATALOG, new ConsumerCommand.Create(STREAM, GROUP, List.of())));
    }

    Result run() {
        router.underFaults(40_000, List.of(this::step, this::reshard));
        router.finish();
        return new Result(finished.size(), fenced);
    }

    private CompletableFuture<?> reshard() {
        return router.pause(1 + random.below(8_000))
                .thenCompose(
                        later -> router.send(TabletId.CATALOG, new StreamCommand.Scale(STREAM, 2 + random.below(3))))
                .thenCompose(begun -> router.pause(1 + random.below(500)))
                .thenCompose(later -> new ShardSetup(router, STREAM, 0).run());
    }

    private CompletableFuture<?> step() {
        return shards().thenCompose(shards -> group().thenCompose(before -> {
            Command command = choose(before, shards);
            return router.send(TabletId.CATALOG, command)
                    .thenCompose(reply -> group().thenAccept(after -> {
                        checkLeases(command, reply, before.leases(), after.leases());
                        checkOwners(after, shards);
                    }));
        }));
    }

    private Command choose(ConsumerReply.Described group, List<ShardPlacement> shards) {
        List<ShardLease> owned =
                group.leases().stream().filter(lease -> lease.owner() != 0).toList();
        everOwned.addAll(owned);
        if (owned.isEmpty() || random.percent(10)) {
            return new ConsumerCommand.Join(STREAM, GROUP, new GroupMember(++members, "m" + random.below(4), 3_000));
        }
        ShardLease lease = random.one(random.percent(25) ? everOwned : owned);
        ShardPosition position = new ShardPosition(lease.shard(), Math.max(0, lease.next() + random.below(10) - 3));
        boolean closed = shards.stream()
                .anyMatch(shard -> shard.index() == lease.shard() && shard.closedMillis() != Long.MAX_VALUE);
        return switch (random.below(20)) {
            case 0, 1 -> new ConsumerCommand.Leave(STREAM, GROUP, lease.owner());
            case 2 -> new ConsumerCommand.Reset(STREAM, GROUP, List.of(position));
            case 3 -> new ConsumerCommand.Weigh(STREAM, GROUP, List.of(lease.shard()), List.of(1 + random.below(9)));
            default ->
                new ConsumerCommand.Checkpoint(
                        STREAM,
                        GROUP,
                        lease.owner(),
                        lease.fencingNumber(),
                        position,
                        random.one(List.of(
                                LeaseState.OWNED, LeaseState.FREE, closed ? LeaseState.DONE : LeaseState.OWNED)));
        };
    }

    /** No shard expires here, so a shard's index is its place in the lists. */
    private void checkLeases(Command command, Reply reply, List<ShardLease> before, List<ShardLease> after) {
        for (ShardLease old : before) {
            ShardLease now = after.get(old.shard());
            long next = old.next();
            if (command instanceof ConsumerCommand.Checkpoint asked
                    && asked.position().shard() == old.shard()) {
                boolean holds = asked.member() == old.owner() && asked.fencingNumber() == old.fencingNumber();
                Rule.S7_GROUP_LEASES.is(
                        asked, reply, holds ? Reply.Done.DONE : new Reply.Rejected(RejectionCode.FENCED));
                next = holds ? Math.max(next, asked.position().next()) : next;
                fenced += holds ? 0 : 1;
                if (holds && asked.after() == LeaseState.DONE) {
                    finished.add(old.shard());
                }
            } else if (command instanceof ConsumerCommand.Reset reset
                    && reset.positions().get(0).shard() == old.shard()) {
                next = reset.positions().get(0).next();
                finished.remove(old.shard());
            }
            Rule.S7_GROUP_LEASES.holds(now.next() == next, command, " made ", now, " of ", old);
            long rise = now.owner() == old.owner() || now.owner() == 0 ? 0 : 1;
            Rule.S7_GROUP_LEASES.holds(now.fencingNumber() >= old.fencingNumber() + rise, now, " after ", old);
        }
    }

    private void checkOwners(ConsumerReply.Described found, List<ShardPlacement> shards) {
        ConsumerGroup group = found.group();
        for (ShardLease lease :
                found.leases().subList(0, Math.min(shards.size(), found.leases().size()))) {
            boolean waits = !finished.containsAll(shards.get(lease.shard()).parents());
            if (waits) {
                finished.remove(lease.shard()); // an ancestor was reset
            }
            boolean wanted = !waits
                    && !finished.contains(lease.shard())
                    && !group.members().isEmpty();
            Rule.S8_NO_ORPHANS.holds(
                    wanted ? group.member(lease.owner()).isPresent() : lease.owner() == 0,
                    lease,
                    " in ",
                    group,
                    " after ",
                    finished);
        }
    }

    private CompletableFuture<ConsumerReply.Described> group() {
        return router.query(TabletId.CATALOG, new ConsumerQuery.Describe(STREAM, GROUP), 0)
                .thenApply(ConsumerReply.Described.class::cast);
    }

    private CompletableFuture<List<ShardPlacement>> shards() {
        return router.query(TabletId.CATALOG, new StreamQuery.Describe(STREAM, true), 0)
                .thenApply(reply -> ((StreamReply.Described) reply).shards());
    }
}
