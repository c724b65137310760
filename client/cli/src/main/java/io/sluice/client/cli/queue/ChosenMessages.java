package io.sluice.client.cli.queue;

import io.sluice.api.v1.BrowseFilter;
import io.sluice.api.v1.BrowseMessagesRequest;
import io.sluice.api.v1.BrowseMessagesResponse;
import io.sluice.api.v1.ListSchedulesRequest;
import io.sluice.api.v1.MessageSelection;
import io.sluice.api.v1.MessageState;
import io.sluice.api.v1.QueueServiceGrpc;
import io.sluice.api.v1.SearchMessagesRequest;
import io.sluice.api.v1.SearchMessagesResponse;
import io.sluice.client.ServiceClient;
import io.sluice.client.SluiceException;
import io.sluice.client.cli.support.CommandFailure;
import io.sluice.client.cli.support.ExitCode;
import java.io.PrintWriter;

/**
 * The messages that match an expression, among those that a queue had at one moment.
 *
 * @param expression empty for all, which includes the unreadable ones
 * @param endCursor the position after the newest message of that moment
 * @param filter has the time of that moment, if ages and receives are judged as of then
 */
record ChosenMessages(ServiceClient services, String queue, String expression, String endCursor, BrowseFilter filter) {
    /** The variables that a task can use. The state of a message may change between the count and the task. */
    static final String VARIABLES = "Variables: body, json, attributes, group, age (seconds), receives,"
            + " size (bytes) and reason (of the last failure).";

    static final String VARIABLES_WITH_STATE = VARIABLES + " The variable state is visible, in_flight or delayed.";

    private static final int PAGE_MAX = 1000;

    /** @param failed on how many other messages the expression could not be evaluated */
    record Count(long all, long inFlight, long delayed, long failed) {
        private Count plus(SearchMessagesResponse page) {
            return new Count(
                    all + page.getMessagesCount(),
                    inFlight + in(MessageState.MESSAGE_STATE_IN_FLIGHT, page),
                    delayed + in(MessageState.MESSAGE_STATE_DELAYED, page),
                    failed + page.getFailed());
        }

        private static long in(MessageState state, SearchMessagesResponse page) {
            return page.getMessagesList().stream()
                    .filter(one -> one.getState() == state)
                    .count();
        }

        /** Such as " (2 in flight, 1 delayed)"; empty if all are visible. */
        String states() {
            return inFlight + delayed == 0 ? "" : " (" + inFlight + " in flight, " + delayed + " delayed)";
        }
    }

    static ChosenMessages now(ServiceClient services, String queue, String expression) {
        // A node of release 0.4.0 would ignore the end cursor and leave out trace headers. It refuses this variable.
        SearchMessagesRequest end = SearchMessagesRequest.newBuilder()
                .setQueueUrl(queue)
                .setExpression("reason == ''")
                .setNewest(0)
                .build();
        try {
            SearchMessagesResponse found = services.call(QueueServiceGrpc.getSearchMessagesMethod(), end);
            return new ChosenMessages(
                    services,
                    queue,
                    expression,
                    found.getCursor(),
                    BrowseFilter.newBuilder().setAsOfMillis(found.getAtMillis()).build());
        } catch (SluiceException.Rejected e) {
            if (String.valueOf(e.getMessage()).contains("undeclared reference")) {
                throw new CommandFailure(ExitCode.ERROR, "the nodes are too old for this verb; upgrade them first");
            }
            throw e;
        }
    }

    /** The same messages, each judged as it is when it is read. Only then can the expression use the state. */
    ChosenMessages judgedWhenRead() {
        return new ChosenMessages(services, queue, expression, endCursor, BrowseFilter.getDefaultInstance());
    }

    MessageSelection selection() {
        return MessageSelection.newBuilder()
                .setFilter(filter)
                .setExpression(expression)
                .setEndCursor(endCursor)
                .build();
    }

    Count count() {
        Count count = new Count(0, 0, 0, 0);
        SearchMessagesResponse page = SearchMessagesResponse.getDefaultInstance();
        do {
            page = page(page.getCursor(), 0);
            count = count.plus(page);
        } while (page.getMore());
        return count;
    }

    /** @param cursor empty for the first page */
    SearchMessagesResponse page(String cursor, int bodyBytesMax) {
        if (!expression.isEmpty()) {
            return services.call(
                    QueueServiceGrpc.getSearchMessagesMethod(),
                    SearchMessagesRequest.newBuilder()
                            .setQueueUrl(queue)
                            .setExpression(expression)
                            .setFilter(filter)
                            .setCursor(cursor)
                            .setEndCursor(endCursor)
                            .setMaxResults(PAGE_MAX)
                            .setBodyBytesMax(bodyBytesMax)
                            .build());
        }
        BrowseMessagesResponse page = services.call(
                QueueServiceGrpc.getBrowseMessagesMethod(),
                BrowseMessagesRequest.newBuilder()
                        .setQueueUrl(queue)
                        .setCursor(cursor)
                        .setEndCursor(endCursor)
                        .setMaxResults(PAGE_MAX)
                        .setBodyBytesMax(bodyBytesMax)
                        .build());
        return SearchMessagesResponse.newBuilder()
                .addAllMessages(page.getMessagesList())
                .setCursor(page.getCursor())
                .setMore(page.getMore())
                .build();
    }

    /** Tells of what the expression has not judged: messages on which it failed, and those that are not sent yet. */
    void warnOfOthers(long failed, PrintWriter err) {
        if (failed > 0) {
            err.println("sluice: the expression failed on " + messages(failed) + ", which it does not select: they lack"
                    + " a field, are not JSON, or are unreadable; test for a field with has(json.NAME)");
        }
        try {
            ListSchedulesRequest request = ListSchedulesRequest.newBuilder()
                    .setQueueUrl(queue)
                    .setMaxResults(1)
                    .build();
            long schedules = services.call(QueueServiceGrpc.getListSchedulesMethod(), request)
                    .getTotal();
            if (schedules > 0) {
                err.println("sluice: the queue's schedules (" + schedules
                        + ") are not included; see 'sluice schedule list'");
            }
        } catch (SluiceException.Rejected denied) {
            err.println("sluice: the queue's schedules, if it has any, are not included");
        }
    }

    static String messages(long count) {
        return count + (count == 1 ? " message" : " messages");
    }
}
