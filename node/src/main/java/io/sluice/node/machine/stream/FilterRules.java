package io.sluice.node.machine.stream;

import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.model.Format;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.stream.Pipe;
import java.util.List;
import java.util.Optional;

/** Keeps a filter from standing beside another pipe of its queue, whose messages it would delete. */
public final class FilterRules {
    private FilterRules() {}

    /** Empty if the command may be applied to a catalog that has these pipes. */
    public static Optional<Reply> refusal(ConsumerCommand command, List<Pipe> pipes) {
        return checkedPipe(command, pipes)
                .flatMap(pipe -> pipe.rivalAmong(pipes))
                .map(rival -> new Reply.Rejected(RejectionCode.CONSUMER_GROUP_IN_USE, rival.name()));
    }

    static Optional<Reply> refusal(ConsumerCommand command, ResourceId source, ApplyContext context) {
        return context.moment().format() >= Format.FILTERS_ALONE
                ? refusal(command, GroupQueries.pipesOf(context.tx(), source))
                : Optional.empty();
    }

    /** Removing a filter is always allowed, or a pair of filters could never be undone. */
    private static Optional<Pipe> checkedPipe(ConsumerCommand command, List<Pipe> pipes) {
        if (command instanceof ConsumerCommand.CreatePipe create) {
            return Optional.of(create.pipe());
        }
        if (command instanceof ConsumerCommand.UpdatePipe update) {
            return Optional.of(update.pipe()).filter(Pipe::hasFilter);
        }
        if (command instanceof ConsumerCommand.PausePipe pause && !pause.paused()) {
            return pipes.stream()
                    .filter(pipe ->
                            pipe.source().equals(pause.source()) && pipe.group().equals(pause.group()))
                    .findFirst();
        }
        return Optional.empty();
    }
}
