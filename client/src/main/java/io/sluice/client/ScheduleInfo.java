package io.sluice.client;

import java.time.Instant;

/**
 * A schedule without its message.
 *
 * @param next time of the next run
 * @param time the rule of a recurring schedule, without its start time; otherwise once, at {@code next}
 * @param runs number of messages sent so far
 * @param created when the schedule was created
 * @param messageBytes size of the message in bytes, as counted towards the size limits
 * @param groupId message group of the message; empty for none
 * @param creator ARN of the user or role on whose behalf it runs; empty if that is not known
 * @param lastError why it may not send now; empty if it may
 */
public record ScheduleInfo(
        String id,
        Instant next,
        ScheduleTime time,
        long runs,
        Instant created,
        int messageBytes,
        String groupId,
        String creator,
        String lastError) {}
