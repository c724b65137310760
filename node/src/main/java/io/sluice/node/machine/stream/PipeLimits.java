package io.sluice.node.machine.stream;

import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.quota.StoredAccounts;
import io.sluice.node.model.Format;
import io.sluice.node.model.Limits;
import io.sluice.node.model.stream.Pipe;
import java.util.List;
import java.util.Optional;

/** The limits on the pipes of a cluster and of an account. Pipes of all kinds count. */
final class PipeLimits {
    private static final String KINDS =
            " pipes, with handlers, links, delivery streams, channels and queues on streams.";

    private PipeLimits() {}

    /** Why an account may not add to these, which are all pipes of the cluster; empty if it may. */
    static Optional<Reply> refusal(List<Pipe> pipes, String account, ApplyContext context) {
        boolean hasQuotas = context.moment().format() >= Format.PIPE_AND_SHARD_QUOTAS;
        long quota = hasQuotas
                ? StoredAccounts.withDefaults(context.tx(), account)
                        .quota()
                        .pipes()
                        .orElse(Long.MAX_VALUE)
                : Long.MAX_VALUE;
        if (pipes.stream().filter(pipe -> pipe.account().equals(account)).count() >= quota) {
            return Optional.of(new Reply.Rejected(
                    RejectionCode.PIPES_QUOTA_REACHED,
                    "Account " + account + " has reached its quota of " + quota + KINDS));
        }
        int limit = hasQuotas ? Limits.PIPES_MAX : Limits.FORMER_PIPES_MAX;
        return pipes.size() < limit
                ? Optional.empty()
                : Optional.of(
                        new Reply.Rejected(RejectionCode.LIMIT_REACHED, "A cluster can have at most " + limit + KINDS));
    }
}
