package io.sluice.client;

import io.sluice.api.v1.GetShardIteratorRequest;
import io.sluice.api.v1.StartingPosition;
import java.time.Instant;

/** Where a {@link ShardReader} begins. */
public final class StartPosition {
    private final GetShardIteratorRequest request;

    private StartPosition(GetShardIteratorRequest.Builder request) {
        this.request = request.build();
    }

    public static StartPosition oldest() {
        return new StartPosition(ofType("TRIM_HORIZON"));
    }

    /** With the first record that is put after the reader was opened. */
    public static StartPosition latest() {
        return new StartPosition(ofType("LATEST"));
    }

    public static StartPosition at(String sequenceNumber) {
        return new StartPosition(ofType("AT_SEQUENCE_NUMBER").setStartingSequenceNumber(sequenceNumber));
    }

    /** With the first record that arrived at or after a time, which must not be in the future. */
    public static StartPosition at(Instant time) {
        return new StartPosition(ofType("AT_TIMESTAMP").setTimestamp(time.toEpochMilli()));
    }

    public static StartPosition after(String sequenceNumber) {
        return new StartPosition(ofType("AFTER_SEQUENCE_NUMBER").setStartingSequenceNumber(sequenceNumber));
    }

    GetShardIteratorRequest in(String stream, String shardId) {
        return request.toBuilder().setStreamName(stream).setShardId(shardId).build();
    }

    /** Whether asking again later gives the same position. */
    boolean isFixed() {
        return !request.getShardIteratorType().equals("LATEST");
    }

    StartingPosition starting() {
        return StartingPosition.newBuilder()
                .setType(request.getShardIteratorType())
                .setSequenceNumber(request.getStartingSequenceNumber())
                .setTimestamp(request.getTimestamp())
                .build();
    }

    private static GetShardIteratorRequest.Builder ofType(String type) {
        return GetShardIteratorRequest.newBuilder().setShardIteratorType(type);
    }
}
