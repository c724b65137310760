package io.sluice.node.machine.topic;

import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.command.TopicReply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.model.DeliveryItem;
import io.sluice.node.model.DeliveryTarget;
import io.sluice.node.model.topic.AttemptReport;
import io.sluice.node.model.topic.DeliveryKind;
import io.sluice.node.model.topic.Subscriber;
import io.sluice.node.model.topic.SubscriptionVersion;
import io.sluice.node.state.Keys;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Passes messages and reports to the backlogs of their subscriptions. Those of ended subscriptions are dropped. */
record OutboundRules(StoredTopic topic, ApplyContext context) {
    /** What a cleanup counts for the rows that it only reads. */
    private static final int CLEANUP_ROWS = 50;

    /** Returns the subscriptions whose backlog is full. */
    List<Long> enqueue(TopicCommand.Enqueue command) {
        List<Long> full = new ArrayList<>();
        for (DeliveryTarget target : command.batch().targets()) {
            List<DeliveryItem> items =
                    target.items().stream().map(command.batch().items()::get).toList();
            if (topic.subscription(context.tx(), target.cursor())
                            .filter(SubscriptionVersion::isConfirmed)
                            .isPresent()
                    && !new Backlog(topic, target.cursor(), context).take(command.replay(), items, target.suffix())) {
                full.add(target.cursor());
            }
        }
        return full;
    }

    /**
     * Direct messages of a protocol share a subscription without an endpoint. Answers with its id and the delivery's
     * number.
     */
    Reply sendDirect(TopicCommand.SendDirect command) {
        Subscriber anybody = new Subscriber(topic.settings().account(), "", command.protocol(), "", "");
        Reply reply = new SubscriptionRules(topic, context)
                .subscribe(new TopicCommand.Subscribe(topic.id(), anybody, new TreeMap<>()));
        if (!(reply instanceof TopicReply.Subscribed subscribed)) {
            return reply;
        }
        long id = subscribed.subscription().id();
        Backlog backlog = new Backlog(topic, id, context);
        return backlog.isFull()
                ? new Reply.Rejected(RejectionCode.BACKLOG_FULL)
                : new TopicReply.Published(List.of(id, backlog.add(DeliveryKind.NOTIFICATION, command.payload())));
    }

    void report(AttemptReport report) {
        topic.subscription(context.tx(), report.subscription())
                .ifPresent(found -> new Backlog(topic, found.id(), context).report(report));
    }

    /** Deletes expired deliveries and unused payloads, as many as one entry may. */
    void cleanUp() {
        for (int left = context.cleanup().limit(); left > 0; ) {
            Optional<Keys.Due> due =
                    topic.nextCleanup(context.tx()).filter(next -> next.dueMillis() <= context.runningMillis());
            if (due.isEmpty()) {
                return;
            }
            int spent = CLEANUP_ROWS + new Backlog(topic, due.get().number(), context).cleanUp(due.get(), left);
            context.cleanup().spend(spent);
            left -= spent;
        }
    }
}
