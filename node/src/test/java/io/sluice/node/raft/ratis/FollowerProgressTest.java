package io.sluice.node.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.raft.ratis.FollowerProgress.Heartbeat;
import io.sluice.node.raft.ratis.FollowerProgress.Position;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * A new leader meets a follower with a shorter or different log, which answers by Ratis's rules. Requests and replies
 * are lost, late and out of order. Afterwards the follower must catch up without any further entry.
 */
final class FollowerProgressTest {
    private static final int SEEDS = 2_000;

    @Test
    void everyEntryIsAcknowledgedOnceTheNetworkWorks() {
        assertThat(IntStream.range(0, SEEDS).filter(seed -> !new Run(seed, true).catchesUp()))
                .isEmpty();
    }

    @Test
    void theSimulationNoticesALeaderThatIgnoresLostReplies() {
        assertThat(IntStream.range(0, SEEDS).filter(seed -> !new Run(seed, false).catchesUp()))
                .isNotEmpty();
    }

    private static final class Run {
        private static final long TERM = 9;

        private final Random random;
        private final boolean reportsFailures;
        private final FollowerProgress progress;
        private final List<Runnable> network = new ArrayList<>();

        // The term of each entry.
        private final List<Long> leaderLog = new ArrayList<>();
        private final List<Long> followerLog = new ArrayList<>();
        private long leaderCommit;
        private long followerCommit = -1;
        private long match = -1;
        private boolean healthy;

        /** While it does, it refuses all, and names the end of its log. */
        private boolean installsSnapshot;

        Run(long seed, boolean reportsFailures) {
            this.random = new Random(seed);
            this.reportsFailures = reportsFailures;
            random.ints(random.nextInt(6)).forEach(any -> leaderLog.add(1L));
            followerLog.addAll(leaderLog);
            random.ints(random.nextInt(9)).forEach(any -> followerLog.add(2L));
            random.ints(random.nextInt(6)).forEach(any -> leaderLog.add(3L));
            leaderCommit = random.nextInt(leaderLog.size() + 1) - 1L;
            int inFlightMax = 1 << random.nextInt(4);
            this.progress = new FollowerProgress(followerAt(leaderLog.size()), inFlightMax);
            append();
        }

        boolean catchesUp() {
            for (int step = random.nextInt(200); step > 0; step--) {
                switch (random.nextInt(12)) {
                    case 0 -> append();
                    case 1 -> heartbeat();
                    case 2 -> leaderCommit += random.nextInt((int) (leaderLog.size() - leaderCommit));
                    case 3 -> installsSnapshot = random.nextInt(4) == 0;
                    default -> deliverOne();
                }
            }
            healthy = true;
            installsSnapshot = false;
            for (int beat = 0; beat < 5; beat++) {
                heartbeat();
                for (int step = 0; step < 1_000; step++) {
                    deliverOne();
                }
            }
            // The leader needs no acknowledgement of what is committed.
            return followerLog.equals(leaderLog) && Math.max(match, leaderCommit) == leaderLog.size() - 1;
        }

        private void append() {
            leaderLog.add(TERM);
            progress.appended(leaderLog.size() - 1);
            send();
        }

        private void send() {
            if (!progress.claim()) {
                return;
            }
            for (var next = progress.nextOrRelease(); next.isPresent(); next = progress.nextOrRelease()) {
                Position from = next.get();
                int count = (int) Math.min(1 + random.nextInt(3), leaderLog.size() - from.next());
                if (progress.beginAppend(from, entry(from.next() - 1), count)) {
                    call(from, count, reply -> {
                        if (reply.isEmpty() && reportsFailures) {
                            progress.failed(from);
                        } else if (reply.isPresent() && reply.get().accepted) {
                            match = Math.max(match, from.next() + count - 1);
                            progress.acknowledged(
                                    from,
                                    TermIndex.valueOf(
                                            leaderLog.get((int) from.next() + count - 1), from.next() + count - 1));
                        } else {
                            reply.ifPresent(refusal -> progress.rejected(from, refusal.wanted, leaderCommit));
                        }
                    });
                }
            }
        }

        private void heartbeat() {
            Heartbeat beat = progress.heartbeat();
            call(
                    beat.position(),
                    0,
                    reply -> reply.ifPresent(answer -> {
                        progress.resume();
                        if (!answer.accepted && beat.previous() != null) {
                            progress.rejected(beat.position(), answer.wanted, leaderCommit);
                        }
                    }));
        }

        private record Reply(boolean accepted, long wanted) {}

        private void call(Position from, int count, Consumer<Optional<Reply>> ended) {
            long commit = Math.min(leaderCommit, from.next() + count - 1);
            network.add(() -> {
                Optional<Reply> reply = isLost() ? Optional.empty() : Optional.of(receive(from.next(), count, commit));
                network.add(() -> {
                    ended.accept(reply.filter(any -> !isLost()));
                    send();
                });
            });
        }

        private Reply receive(long first, int count, long commit) {
            int previous = (int) first - 1;
            if (installsSnapshot) {
                return new Reply(false, followerLog.size());
            } else if (count > 0 && first <= followerCommit) {
                return new Reply(false, followerCommit + 1);
            } else if (previous >= 0 && !hasEntry(previous)) {
                return new Reply(false, Math.min(followerLog.size(), previous));
            }
            for (int index = previous + 1; index < first + count; index++) {
                if (!hasEntry(index)) {
                    followerLog.subList(index, followerLog.size()).clear();
                    followerLog.add(leaderLog.get(index));
                }
            }
            followerCommit = Math.max(followerCommit, commit);
            return new Reply(true, first + count);
        }

        private boolean hasEntry(int index) {
            return index < followerLog.size() && followerLog.get(index).equals(leaderLog.get(index));
        }

        private void deliverOne() {
            if (!network.isEmpty()) {
                network.remove(healthy ? 0 : random.nextInt(network.size())).run();
            }
        }

        private boolean isLost() {
            return !healthy && random.nextInt(6) == 0;
        }

        private @Nullable TermIndex entry(long index) {
            return index < 0 ? null : TermIndex.valueOf(leaderLog.get((int) index), index);
        }

        /** Only its next index is used. */
        private static FollowerInfo followerAt(long first) {
            AtomicLong next = new AtomicLong(first);
            return (FollowerInfo) Proxy.newProxyInstance(
                    FollowerInfo.class.getClassLoader(),
                    new Class<?>[] {FollowerInfo.class},
                    (proxy, method, arguments) -> arguments == null ? next.get() : next.getAndSet((Long) arguments[0]));
        }
    }
}
