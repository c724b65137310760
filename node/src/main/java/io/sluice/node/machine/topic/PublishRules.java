package io.sluice.node.machine.topic;

import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.command.TopicReply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.part.Journal;
import io.sluice.node.model.Limits;
import io.sluice.node.model.Output;
import io.sluice.node.model.topic.Publication;
import io.sluice.node.model.topic.TopicSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Appends messages to the journal of a topic. The work does not depend on the number of subscriptions. */
public final class PublishRules {
    private final StoredTopic topic;
    private final ApplyContext context;

    PublishRules(StoredTopic topic, ApplyContext context) {
        this.topic = topic;
        this.context = context;
    }

    Reply publish(TopicCommand.Publish command) {
        List<Publication> messages = command.messages();
        PublishKeys keys = new PublishKeys(topic, context);
        Optional<Reply> refusal = refusal(topic.settings(), messages)
                .or(() -> keys.reused(messages).map(key -> new Reply.Rejected(RejectionCode.KEY_REUSED, key)));
        if (refusal.isPresent()) {
            return refusal.get();
        }
        if (!command.ignoresLimits()
                && topic.journal().bytes() >= Limits.TOPIC_BACKLOG_BYTES_MAX
                && !repeatsAll(messages, keys)) {
            return new Reply.Rejected(RejectionCode.BACKLOG_FULL);
        }
        List<Long> numbers = new ArrayList<>(messages.size());
        List<Integer> replayed = new ArrayList<>();
        for (Publication message : messages) {
            Optional<Long> original = keys.original(message);
            if (original.isPresent()) {
                replayed.add(numbers.size());
                numbers.add(original.get());
            } else {
                numbers.add(appendUnlessDuplicate(message));
                keys.remember(message, numbers.getLast());
            }
        }
        keys.save();
        reportUndelivered();
        return new TopicReply.Published(numbers, replayed);
    }

    /** Appends an output, which was checked before its input was deleted. */
    void accept(Output output) {
        appendUnlessDuplicate(new Publication(output.payload(), 0, output.groupId(), output.deduplicationId(), false));
        reportUndelivered();
    }

    /** Why a topic's settings do not allow the messages of one publish; empty if they do. */
    public static Optional<Reply> refusal(TopicSettings settings, List<Publication> messages) {
        if (messages.stream().mapToLong(Publication::sizeBytes).sum() > settings.sizeBytesMax()) {
            return Optional.of(new Reply.Rejected(RejectionCode.MESSAGE_TOO_LONG));
        }
        if (settings.attribute(TopicSettings.CONTENT_DEDUPLICATION).isEmpty()
                && messages.stream().anyMatch(Publication::byContent)) {
            return Optional.of(new Reply.Rejected(RejectionCode.DEDUPLICATION_REQUIRED));
        }
        return Optional.empty();
    }

    /** Such a publish stores nothing, so it passes a full topic, and its sender learns the first result. */
    private static boolean repeatsAll(List<Publication> messages, PublishKeys keys) {
        return !messages.isEmpty()
                && messages.stream().allMatch(message -> keys.original(message).isPresent());
    }

    private void reportUndelivered() {
        if (!topic.journal().isEmpty()) {
            context.undelivered(topic.id());
        }
    }

    private long appendUnlessDuplicate(Publication message) {
        return topic.settings().isFifo()
                ? new Deduplication(topic, context).once(message, () -> append(message))
                : append(message);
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
