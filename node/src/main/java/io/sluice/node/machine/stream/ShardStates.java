package io.sluice.node.machine.stream;

import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.command.StreamReply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.stream.ShardBatch;
import io.sluice.node.state.Keys;
import io.sluice.node.state.View;
import io.sluice.node.state.stream.HostedShardsRow;
import io.sluice.node.state.stream.ShardClaim;
import io.sluice.node.state.stream.ShardStateRow;
import io.sluice.node.state.stream.StreamTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The limits of Kinesis on a shard: its write rate, and one subscription for each consumer. */
final class ShardStates {
    private static final long SECOND_MICROS = 1_000_000;
    private static final long CLAIM_PROTECTED_MILLIS = 5_000;
    /** Twice the life of a subscription. */
    private static final long CLAIM_KEPT_MILLIS = 600_000;

    private static final int CLAIMS_MAX = 10 * Limits.CONSUMERS_MAX;

    private ShardStates() {}

    static ShardStateRow find(View view, ResourceId stream, int shard) {
        return view.get(StreamTables.STATES, new Keys.InResource(stream, shard)).orElse(ShardStateRow.EMPTY);
    }

    /** A shard may be one second ahead. The batch that passes this is still taken, so large records get through. */
    static boolean isOverLimit(ResourceId stream, int shard, ApplyContext context) {
        return find(context.tx(), stream, shard).busyMicros() >= context.nowMillis() * 1_000 + SECOND_MICROS;
    }

    static void charge(ResourceId stream, ShardBatch batch, ApplyContext context) {
        ShardStateRow state = find(context.tx(), stream, batch.shard());
        long micros = Math.max(
                SECOND_MICROS * batch.records().size() / Limits.SHARD_BYTES_PER_SECOND,
                SECOND_MICROS * batch.count() / Limits.SHARD_RECORDS_PER_SECOND);
        context.tx()
                .put(
                        StreamTables.STATES,
                        new Keys.InResource(stream, batch.shard()),
                        state.withBusyMicros(Math.max(state.busyMicros(), context.nowMillis() * 1_000) + micros));
    }

    /** The earlier subscription always ends. If it is younger than five seconds, the new one is refused too. */
    static Reply claim(StreamCommand.Claim command, ApplyContext context) {
        Optional<HostedShardsRow> hosted = ShardArchive.hostedWith(context.tx(), command.stream(), command.shard());
        if (hosted.isEmpty()) {
            return new Reply.Rejected(RejectionCode.RESOURCE_MISSING);
        }
        long nowMillis = context.nowMillis();
        ShardStateRow state = find(context.tx(), command.stream(), command.shard());
        List<ShardClaim> claims = new ArrayList<>();
        if (state.claims().stream()
                .noneMatch(claim -> claim.consumer().equals(command.consumer())
                        && nowMillis - claim.millis() < CLAIM_PROTECTED_MILLIS)) {
            claims.add(new ShardClaim(command.consumer(), command.subscription(), nowMillis));
        }
        state.claims().stream()
                .filter(claim ->
                        !claim.consumer().equals(command.consumer()) && nowMillis - claim.millis() < CLAIM_KEPT_MILLIS)
                .limit(CLAIMS_MAX)
                .forEach(claims::add);
        context.tx()
                .put(
                        StreamTables.STATES,
                        new Keys.InResource(command.stream(), command.shard()),
                        state.withClaims(claims));
        return new StreamReply.Inspected(
                hosted.get().layout(),
                claims.stream().map(ShardClaim::subscription).toList());
    }
}
