package io.sluice.node.leader.stream;

import io.sluice.node.cluster.peer.ForwardedCommand;
import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.ConsumerReply;
import io.sluice.node.command.Reply;
import io.sluice.node.leader.Duty;
import io.sluice.node.leader.LeaderConfirmations;
import io.sluice.node.leader.LeaderContext;
import io.sluice.node.machine.Effect;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.stream.ConsumerGroup;
import io.sluice.node.model.stream.GroupMember;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Answers the heartbeats of consumer groups, removes members whose node has fallen silent, and has the load of shards
 * measured. Silence is counted in ticks, so a leader that was paused removes nobody for it.
 */
final class GroupDuty implements Duty {
    private static final long TICK_MILLIS = 250;

    /** A node notices a silent member itself. This is for a dead node, and makes up for a part of the election. */
    private static final long EARLY_MILLIS = 750;

    private static final int TICKS_PER_WEIGHING = 40;

    private final LeaderContext context;
    private final LeaderConfirmations confirmations;
    private final Map<Key, ConsumerGroup> groups = new HashMap<>();
    private final Map<Long, Seen> members = new HashMap<>();
    private CompletableFuture<Void> weighing = CompletableFuture.allOf();
    private long ticks;

    private record Key(ResourceId stream, String group) {}

    private static final class Seen {
        private long version;
        private long silentMillis;
    }

    GroupDuty(LeaderContext context) {
        this.context = context;
        this.confirmations = new LeaderConfirmations(context);
    }

    @Override
    public synchronized void notice(Effect effect) {
        if (effect instanceof Effect.GroupChanged changed) {
            track(new Key(changed.resource(), changed.group().name()), changed.group());
        }
    }

    @Override
    public synchronized void recover(Effect effect) {
        if (effect instanceof Effect.GroupChanged changed
                && !groups.containsKey(
                        new Key(changed.resource(), changed.group().name()))) {
            notice(effect);
        }
    }

    private void track(Key key, ConsumerGroup group) {
        ConsumerGroup before = group.members().isEmpty() ? groups.remove(key) : groups.put(key, group);
        if (before != null) {
            Set<GroupMember> staying = new HashSet<>(group.members());
            before.members().stream()
                    .filter(member -> !staying.contains(member))
                    .forEach(member -> members.remove(member.id()));
        }
        group.members()
                .forEach(member -> members.computeIfAbsent(member.id(), any -> new Seen()).version = group.version());
    }

    @Override
    public Optional<CompletableFuture<Reply>> serve(ForwardedCommand call) {
        return call.command() instanceof ConsumerCommand.Heartbeat beat ? Optional.of(answer(beat)) : Optional.empty();
    }

    /** A deposed leader must not keep sessions going whose shards its successor has given to others. */
    private CompletableFuture<Reply> answer(ConsumerCommand.Heartbeat beat) {
        Reply versions = new ConsumerReply.Versions(
                beat.members().stream().map(this::heard).toList());
        return confirmations.since(confirmations.mark()).thenApply(confirmed -> versions);
    }

    private synchronized long heard(long member) {
        Seen seen = members.get(member);
        if (seen == null) {
            return 0;
        }
        seen.silentMillis = 0;
        return seen.version;
    }

    @Override
    public long tickMillis() {
        return TICK_MILLIS;
    }

    @Override
    public void tick() {
        for (ConsumerCommand.Leave leave : expired()) {
            var unused = context.propose(leave).thenAccept(reply -> {
                if (reply instanceof Reply.Rejected) {
                    forgetDeleted(leave);
                }
            });
        }
        if (++ticks % TICKS_PER_WEIGHING == 0 && weighing.isDone()) {
            weighing = CompletableFuture.runAsync(
                    () -> {
                        ShardWeights weights = new ShardWeights(context);
                        shared().forEach(key -> weights.update(key.stream(), key.group()));
                    },
                    context.executor());
        }
    }

    private synchronized List<ConsumerCommand.Leave> expired() {
        List<ConsumerCommand.Leave> leaving = new ArrayList<>();
        groups.forEach((key, group) -> group.members().forEach(member -> {
            Seen seen = Objects.requireNonNull(members.get(member.id()));
            seen.silentMillis += TICK_MILLIS;
            if (seen.silentMillis >= member.timeoutMillis() - EARLY_MILLIS) {
                seen.silentMillis = 0;
                leaving.add(new ConsumerCommand.Leave(key.stream(), key.group(), member.id()));
            }
        }));
        return leaving;
    }

    /** A group may be deleted between its hint and the recovery from that hint. */
    private synchronized void forgetDeleted(ConsumerCommand.Leave leave) {
        if (members.containsKey(leave.member())) {
            track(new Key(leave.stream(), leave.group()), new ConsumerGroup(leave.group(), 0, 0, List.of()));
        }
    }

    private synchronized List<Key> shared() {
        return groups.entrySet().stream()
                .filter(one -> one.getValue().members().size() > 1)
                .map(Map.Entry::getKey)
                .toList();
    }

    @Override
    public synchronized void end() {
        groups.clear();
        members.clear();
    }
}
