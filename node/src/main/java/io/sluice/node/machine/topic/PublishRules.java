package io.sluice.node.machine.topic;

import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.command.TopicReply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.part.Journal;
import io.sluice.node.model.Limits;
import io.sluice.node.model.topic.Publication;
import io.sluice.node.model.topic.TopicSettings;
import java.util.ArrayList;
import java.util.List;

/** Appends messages to the journal of a topic. The work does not depend on the number of subscriptions. */
final class PublishRules {
    private final StoredTopic topic;
    private final ApplyContext context;

    PublishRules(StoredTopic topic, ApplyContext context) {
        this.topic = topic;
        this.context = context;
    }

    Reply publish(TopicCommand.Publish command) {
        List<Publication> messages = command.messages();
        TopicSettings settings = topic.settings();
        if (messages.stream().mapToLong(Publication::sizeBytes).sum() > settings.sizeBytesMax()) {
            return new Reply.Rejected(RejectionCode.MESSAGE_TOO_LONG);
        }
        if (settings.attribute(TopicSettings.CONTENT_DEDUPLICATION).isEmpty()
                && messages.stream().anyMatch(Publication::byContent)) {
            return new Reply.Rejected(RejectionCode.DEDUPLICATION_REQUIRED);
        }
        if (!command.ignoresLimits() && topic.journal().bytes() >= Limits.TOPIC_BACKLOG_BYTES_MAX) {
            return new Reply.Rejected(RejectionCode.BACKLOG_FULL);
        }
        Deduplication deduplication = new Deduplication(topic, context);
        List<Long> numbers = new ArrayList<>(messages.size());
        for (Publication message : messages) {
            numbers.add(settings.isFifo() ? deduplication.once(message, () -> append(message)) : append(message));
        }
        if (!topic.journal().isEmpty()) {
            context.undelivered(topic.id());
        }
        return new TopicReply.Published(numbers);
    }

    private long append(Publication message) {
        if (topic.settings().archiveMillis() > 0) {
            Journal archive = topic.archive(context.tx());
            if (archive.append(context.tx(), context.nowMillis(), 1, message.payload()) == archive.first()) {
                topic.scheduleSweep(context);
            }
        }
        Journal journal = topic.journal();
        return topic.state().subscriptions() == 0 && journal.isEmpty()
                ? journal.skip(context.tx())
                : journal.append(context.tx(), context.nowMillis(), 1, message.payload());
    }
}
