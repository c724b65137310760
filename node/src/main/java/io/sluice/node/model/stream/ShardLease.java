package io.sluice.node.model.stream;

import java.util.Optional;

/**
 * The owner and the checkpoint of a shard in a consumer group.
 *
 * @param owner id of a member; 0 for none
 * @param wantedOwner differs from the owner only during a hand-over; 0 for none
 * @param fencingNumber rises with each assignment
 * @param next number of the first record after the checkpoint; 0 for the oldest
 * @param weight its load, from 1
 * @param plan the batch that a delivery has begun; it outlasts its owner, until a checkpoint passes it or a reset
 * @param cursorId names the cursors of a pipe in its queue, since a reset; 0 for the id of the consumer group
 */
public record ShardLease(
        int shard,
        LeaseState state,
        long owner,
        long wantedOwner,
        long fencingNumber,
        long next,
        int weight,
        Optional<BatchPlan> plan,
        long cursorId) {

    public static ShardLease unread(int shard) {
        return new ShardLease(shard, LeaseState.FREE, 0, 0, 0, 0, 1, Optional.empty(), 0);
    }

    public ShardLease unowned(LeaseState changed) {
        return new ShardLease(shard, changed, 0, 0, fencingNumber, next, weight, plan, cursorId);
    }

    public ShardLease assignedTo(long member, long number) {
        return new ShardLease(shard, LeaseState.OWNED, member, member, number, next, weight, plan, cursorId);
    }

    public boolean isReadable() {
        return state != LeaseState.WAITING && state != LeaseState.DONE;
    }

    public ShardLease withState(LeaseState changed) {
        return new ShardLease(shard, changed, owner, wantedOwner, fencingNumber, next, weight, plan, cursorId);
    }

    public ShardLease withWantedOwner(long changed) {
        return new ShardLease(shard, state, owner, changed, fencingNumber, next, weight, plan, cursorId);
    }

    public ShardLease withNext(long changed) {
        return new ShardLease(
                shard,
                state,
                owner,
                wantedOwner,
                fencingNumber,
                changed,
                weight,
                plan.filter(open -> changed < open.end()),
                cursorId);
    }

    public ShardLease withWeight(int changed) {
        return new ShardLease(shard, state, owner, wantedOwner, fencingNumber, next, changed, plan, cursorId);
    }

    public ShardLease withPlan(Optional<BatchPlan> changed) {
        return new ShardLease(shard, state, owner, wantedOwner, fencingNumber, next, weight, changed, cursorId);
    }

    public ShardLease withCursorId(long changed) {
        return new ShardLease(shard, state, owner, wantedOwner, fencingNumber, next, weight, plan, changed);
    }
}
