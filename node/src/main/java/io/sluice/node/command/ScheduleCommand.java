package io.sluice.node.command;

import io.sluice.codegen.Proto;
import io.sluice.node.model.Creator;
import io.sluice.node.model.Format;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.Outgoing;
import io.sluice.node.model.queue.Recurrence;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Commands for the schedules of one queue, which send messages later, once or repeatedly. */
public sealed interface ScheduleCommand extends Command {
    ResourceId queue();

    @Override
    default Optional<ResourceId> addressee() {
        return Optional.of(queue());
    }

    /**
     * Creates a schedule. Replies with {@link QueueReply.Scheduled}, or rejects if the id exists.
     *
     * @param id 1 to 80 ASCII characters
     * @param message message to send; its delay is ignored
     * @param dueMillis time of the first send; a time in the past means now
     * @param recurrence absent to send only once
     * @param deduplicateNow true if the deduplication id of a FIFO message counts from now and not from the due time; a
     *     duplicate then gets {@link QueueReply.SentOne}
     */
    record Schedule(
            ResourceId queue,
            String id,
            Outgoing message,
            long dueMillis,
            Optional<Recurrence> recurrence,
            boolean deduplicateNow,
            Optional<Creator> creator)
            implements ScheduleCommand {
        public Schedule(
                ResourceId queue, String id, Outgoing message, long dueMillis, Optional<Recurrence> recurrence) {
            this(queue, id, message, dueMillis, recurrence, false, Optional.empty());
        }

        @Override
        public int formatMin() {
            return Creator.formatMin(creator);
        }

        @Override
        public boolean addsData() {
            return true;
        }
    }

    /** Deletes a schedule. Replies with {@link Reply.Done}. */
    @Proto("schedule_cancel")
    record Cancel(ResourceId queue, String id) implements ScheduleCommand {}

    /**
     * Changes when a schedule next sends. Replies with {@link QueueReply.Scheduled}.
     *
     * @param recurrence new rule, which restarts the count of runs; absent to keep the rule
     * @param creator who takes the schedule over; absent if it keeps its creator
     */
    record Reschedule(
            ResourceId queue, String id, long dueMillis, Optional<Recurrence> recurrence, Optional<Creator> creator)
            implements ScheduleCommand {
        @Override
        public int formatMin() {
            return Creator.formatMin(creator);
        }
    }

    /**
     * The next run of a recurring schedule.
     *
     * @param schedule number of the schedule in its queue
     * @param dueMillis due time of the current run; if the schedule is no longer due then, this entry is ignored
     * @param nextMillis due time of the next run; absent if there is none
     */
    record Following(long schedule, long dueMillis, OptionalLong nextMillis) {}

    /**
     * The due schedules that the leader has found permitted. All others stay due.
     *
     * @param fromMillis with {@code fromNumber}, the position in the order of due times at which the run begins
     */
    record Permitted(long fromMillis, long fromNumber, List<Long> schedules) {
        public Permitted {
            schedules = List.copyOf(schedules);
        }
    }

    /**
     * Sends the messages that are due by log time, up to the limits per command. Replies with {@link QueueReply.Ran}. A
     * recurring schedule sends only if {@code following} has its next run.
     *
     * @param asOfMillis clock of the proposing leader when it computed {@code following}; decides which runs are missed
     * @param permitted absent if every schedule may run
     */
    @Proto("schedule_run")
    record Run(ResourceId queue, long asOfMillis, List<Following> following, Optional<Permitted> permitted)
            implements ScheduleCommand {
        public Run {
            following = List.copyOf(following);
        }

        @Override
        public int formatMin() {
            return permitted.isPresent() ? Format.CREATORS : Format.LOWEST_SERVED;
        }

        @Override
        public boolean addsData() {
            return true;
        }
    }
}
