package io.sluice.node.leader.queue;

import io.sluice.node.model.ResourceId;
import io.sluice.node.model.quota.AccountState;
import io.sluice.node.raft.api.ProposeFailure;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * Limits the number of long polls that wait on a node, because each keeps its call in the heap, and each account's
 * share of them. Concurrent callers can exceed a limit slightly. Thread-safe.
 */
final class LongPollLimit {
    /** At about a kilobyte each, less than a tenth of a heap of 640 MB. */
    static final int MAX = 50_000;

    private final int max;
    private final Function<ResourceId, Optional<AccountState>> owners;
    private final Runnable refusedByQuota;
    private final AtomicInteger taken = new AtomicInteger();

    /** Only accounts with waiting polls. */
    private final Map<String, Integer> byAccount = new ConcurrentHashMap<>();

    LongPollLimit(int max, Function<ResourceId, Optional<AccountState>> owners, Runnable refusedByQuota) {
        this.max = max;
        this.owners = owners;
        this.refusedByQuota = refusedByQuota;
    }

    Share shareOf(ResourceId queue) {
        return new Share(queue);
    }

    int waiting() {
        return taken.get();
    }

    /** The polls of one queue. Guarded by the lock of its {@link LongPolls}. */
    final class Share {
        private final ResourceId queue;
        private int waiting;

        /** Whose polls these count as; empty until this node's catalog has the queue. */
        private String account = "";

        private long accountMax = Long.MAX_VALUE;

        private Share(ResourceId queue) {
            this.queue = queue;
        }

        /** Whether no further poll may wait. */
        boolean isTaken() {
            owners.apply(queue).ifPresent(this::follow);
            return taken.get() >= max || isQuotaTaken();
        }

        /** The failure of a poll that may not wait. */
        ProposeFailure refuse() {
            if (isQuotaTaken()) {
                refusedByQuota.run();
                return ProposeFailure.overloaded(
                        "account " + account + " has reached its quota of " + accountMax + " long polls at one node");
            }
            return ProposeFailure.overloaded(max + " polls wait at one node");
        }

        void setWaiting(int polls) {
            taken.addAndGet(polls - waiting);
            count(polls - waiting);
            waiting = polls;
        }

        private boolean isQuotaTaken() {
            return byAccount.getOrDefault(account, 0) >= accountMax;
        }

        private void follow(AccountState owner) {
            accountMax = owner.quota().longPolls().orElse(Long.MAX_VALUE);
            if (account.isEmpty()) {
                account = owner.id();
                count(waiting);
            }
        }

        private void count(int change) {
            if (change != 0 && !account.isEmpty()) {
                byAccount.merge(account, change, (before, more) -> before + more == 0 ? null : before + more);
            }
        }
    }
}
