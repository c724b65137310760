package io.sluice.node.worker.handler;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.api.v1.ShardRecord;
import io.sluice.node.api.resource.Arn;
import io.sluice.node.api.stream.SequenceNumber;
import io.sluice.node.api.stream.ShardIds;
import io.sluice.node.model.ResourceName;
import java.math.BigDecimal;
import java.util.List;

/** Lambda's event for the records of one shard. Aggregates stay whole, as handlers expect. */
public record KinesisFormat(String region, ResourceName stream) implements RequestFormat<ShardRecord> {
    @Override
    public Request encode(List<ShardRecord> records) throws UnfitItem {
        return LambdaEvents.of(records, this::record);
    }

    private ObjectNode record(ShardRecord record) {
        ObjectNode json = LambdaEvents.object();
        json.putObject("kinesis")
                .put("kinesisSchemaVersion", "1.0")
                .put("partitionKey", record.getPartitionKey())
                .put("sequenceNumber", record.getSequenceNumber())
                .put("data", LambdaEvents.base64(record.getData()))
                .put("approximateArrivalTimestamp", BigDecimal.valueOf(record.getApproximateArrivalTimestamp(), 3));
        return json.put("eventSource", "aws:kinesis")
                .put("eventVersion", "1.0")
                .put("eventID", ShardIds.of(SequenceNumber.of(record).shard()) + ":" + record.getSequenceNumber())
                .put("eventName", "aws:kinesis:record")
                .put("invokeIdentityArn", "arn:aws:iam::" + stream.account() + ":root")
                .put("awsRegion", region)
                .put("eventSourceARN", Arn.of(region, stream));
    }

    @Override
    public ItemKey key(ShardRecord record) {
        return new ItemKey(record.getSequenceNumber(), "shard");
    }

    @Override
    public boolean isLambda() {
        return true;
    }
}
