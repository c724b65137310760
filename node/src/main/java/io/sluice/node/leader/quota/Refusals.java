package io.sluice.node.leader.quota;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.node.command.Reply;

/** Counts the calls that a limit of a queue or an account has refused at this node. */
public record Refusals(
        Counter full,
        Counter bytes,
        Counter resources,
        Counter longPolls,
        Counter pipes,
        Counter shards,
        Counter dedicatedTablets) {

    public static Refusals of(MeterRegistry registry) {
        return new Refusals(
                counter("queue", registry),
                counter("account_bytes", registry),
                counter("account_resources", registry),
                counter("account_long_polls", registry),
                counter("account_pipes", registry),
                counter("account_shards", registry),
                counter("account_dedicated_tablets", registry));
    }

    void count(Reply reply) {
        if (reply instanceof Reply.Rejected rejected) {
            switch (rejected.code()) {
                case QUEUE_FULL -> full.increment();
                case BYTES_QUOTA_REACHED -> bytes.increment();
                case RESOURCES_QUOTA_REACHED -> resources.increment();
                case PIPES_QUOTA_REACHED -> pipes.increment();
                case SHARDS_QUOTA_REACHED -> shards.increment();
                default -> {}
            }
        }
    }

    private static Counter counter(String limit, MeterRegistry registry) {
        return Counter.builder("sluice.limit.refusals")
                .description(
                        "calls that a limit has refused: queue, account_bytes, account_resources, account_long_polls,"
                                + " account_pipes, account_shards, account_dedicated_tablets")
                .tag("limit", limit)
                .register(registry);
    }
}
