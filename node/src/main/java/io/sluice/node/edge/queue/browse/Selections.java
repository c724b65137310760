package io.sluice.node.edge.queue.browse;

import io.sluice.api.v1.DeadLetterSelection;
import io.sluice.api.v1.MessageSelection;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.Validated;
import io.sluice.node.api.message.MessageIds;
import io.sluice.node.edge.queue.routing.QueueErrors;
import io.sluice.node.model.Limits;
import io.sluice.node.model.queue.MessageIdentity;
import io.sluice.node.model.queue.browse.BrowseFilter;
import io.sluice.node.model.queue.browse.BrowsedState;
import io.sluice.node.model.queue.browse.Selection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Validates which messages a request selects. */
public final class Selections {
    private static final ApiError BY_STATE =
            QueueErrors.invalid("A move, a deletion and a search as of an earlier time cannot"
                    + " select by state, because it changes by itself. Use age, receives or reason.");

    private Selections() {}

    static Validated<Selection> of(MessageIds messageIds, DeadLetterSelection given) {
        if (given.getReasonsCount() > Limits.SELECTED_MAX
                || given.getSourceQueuesCount() > Limits.SELECTED_MAX
                || given.getMessageIdsCount() > Limits.SELECTED_MAX) {
            return Validated.bad(QueueErrors.invalid(
                    "A selection has at most " + Limits.SELECTED_MAX + " reasons, queues and message ids each."));
        }
        List<MessageIdentity> ids = new ArrayList<>();
        for (String text : given.getMessageIdsList()) {
            Optional<MessageIds.Origin> id = messageIds.read(text);
            if (id.isEmpty()) {
                return Validated.bad(QueueErrors.value(text, "MessageIds", "It is no message id of this cluster."));
            }
            ids.add(new MessageIdentity(id.get().queue(), id.get().sequence()));
        }
        return Validated.good(
                new Selection(given.getReasonsList(), given.getSourceQueuesList(), ids, Optional.empty()));
    }

    /** A filter for the selected dead letters in these states; an empty list means all states. */
    public static Validated<BrowseFilter> filter(
            MessageIds messageIds, DeadLetterSelection given, List<BrowsedState> states) {
        Validated<String> expression = given.getExpression().isEmpty()
                ? Validated.good("")
                : MessageExpression.of(given.getExpression()).then(made -> Validated.good(given.getExpression()));
        return expression.then(text -> of(messageIds, given)
                .then(selection ->
                        Validated.good(new BrowseFilter(states, "", 0, Long.MAX_VALUE, text, Optional.of(selection)))));
    }

    /** A filter for any messages. Its expression is required, so that nobody selects all by leaving it out. */
    public static Validated<BrowseFilter> filter(MessageIds messageIds, MessageSelection given) {
        return MessageExpression.of(given.getExpression())
                .then(compiled -> withoutState(given.getFilter(), compiled))
                .then(_ -> filter(messageIds, given.getFilter(), given.getExpression()));
    }

    /** What is judged as of an earlier time cannot ask for the state, because nothing records when a delay ended. */
    static Validated<MessageExpression> withoutState(
            io.sluice.api.v1.BrowseFilter filter, MessageExpression expression) {
        return filter.getStatesCount() > 0 || expression.usesState()
                ? Validated.bad(BY_STATE)
                : Validated.good(expression);
    }

    /** Does not check the expression. */
    static Validated<BrowseFilter> filter(
            MessageIds messageIds, io.sluice.api.v1.BrowseFilter given, String expression) {

        List<BrowsedState> states = new ArrayList<>();
        for (int number : given.getStatesValueList()) {
            if (number < 1 || number > BrowsedState.values().length) {
                return Validated.bad(QueueErrors.value(number, "States", "Must be visible, in flight or delayed."));
            }
            states.add(BrowsedState.of(number));
        }
        long min = given.hasMinAgeMillis() ? given.getMinAgeMillis() : 0;
        long max = given.hasMaxAgeMillis() ? given.getMaxAgeMillis() : Long.MAX_VALUE;
        if (min < 0 || max < min) {
            return Validated.bad(
                    QueueErrors.value(min, "MinAgeMillis", "Must not be negative, nor greater than MaxAgeMillis."));
        }
        if (given.getAsOfMillis() < 0) {
            return Validated.bad(QueueErrors.value(given.getAsOfMillis(), "AsOfMillis", "Must not be negative."));
        }
        if (given.getAsOfMillis() > 0 && !states.isEmpty()) {
            return Validated.bad(BY_STATE);
        }
        Validated<Optional<Selection>> selection = given.hasDeadLetters()
                ? of(messageIds, given.getDeadLetters()).then(one -> Validated.good(Optional.of(one)))
                : Validated.good(Optional.empty());
        return selection.then(dead -> Validated.good(new BrowseFilter(
                states, given.getMessageGroupId(), min, max, expression, dead, given.getAsOfMillis())));
    }
}
