package io.sluice.node.model.stream;

/**
 * The owner and the checkpoint of a shard in a consumer group.
 *
 * @param owner id of a member; 0 for none
 * @param wantedOwner differs from the owner only during a hand-over; 0 for none
 * @param fencingNumber rises with each assignment
 * @param next number of the first record after the checkpoint; 0 for the oldest
 * @param weight its load, from 1
 */
public record ShardLease(
        int shard, LeaseState state, long owner, long wantedOwner, long fencingNumber, long next, int weight) {

    public static ShardLease unread(int shard) {
        return new ShardLease(shard, LeaseState.FREE, 0, 0, 0, 0, 1);
    }

    public ShardLease unowned(LeaseState changed) {
        return new ShardLease(shard, changed, 0, 0, fencingNumber, next, weight);
    }

    public ShardLease assignedTo(long member, long number) {
        return new ShardLease(shard, LeaseState.OWNED, member, member, number, next, weight);
    }

    public boolean isReadable() {
        return state != LeaseState.WAITING && state != LeaseState.DONE;
    }

    public ShardLease withState(LeaseState changed) {
        return new ShardLease(shard, changed, owner, wantedOwner, fencingNumber, next, weight);
    }

    public ShardLease withWantedOwner(long changed) {
        return new ShardLease(shard, state, owner, changed, fencingNumber, next, weight);
    }

    public ShardLease withNext(long changed) {
        return new ShardLease(shard, state, owner, wantedOwner, fencingNumber, changed, weight);
    }

    public ShardLease withWeight(int changed) {
        return new ShardLease(shard, state, owner, wantedOwner, fencingNumber, next, changed);
    }
}
