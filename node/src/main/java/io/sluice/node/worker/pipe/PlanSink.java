package io.sluice.node.worker.pipe;

import io.sluice.api.v1.Lease;
import io.sluice.api.v1.ShardRecord;
import io.sluice.node.model.stream.BatchPlan;

/** Takes one logged plan as a batch, and reads its records itself. Its outcome has one result for each record. */
public interface PlanSink extends Sink<PlanSink.PlannedBatch> {
    /**
     * A plan of a shard.
     *
     * @param repeated some of its objects may exist
     * @param survived this process has made an attempt at it before
     */
    record PlannedBatch(
            int shard, Lease lease, BatchPlan plan, boolean repeated, boolean survived, ExpiredRecords expired) {}

    /** Decides where a batch ends. It keeps no record. */
    interface BatchCounter {
        /** Returns false, and counts nothing, if the record belongs to the next batch. Always takes the first. */
        boolean add(ShardRecord record);

        /** The cluster time at which the batch ends even without a further record. */
        long dueMillis();

        /** See {@link BatchPlan#bytes}. */
        long bytes();

        /** See {@link BatchPlan#format}. */
        int format();
    }

    BatchCounter newBatch();
}
