package io.sluice.node.edge.output;

import io.sluice.api.v1.PublishBatchRequestEntry;
import io.sluice.node.api.message.ReservedAttributes;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.topic.Publications;
import io.sluice.node.api.topic.TopicErrors;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TopicReply;
import io.sluice.node.machine.topic.PublishRules;
import io.sluice.node.model.Limits;
import io.sluice.node.model.Output;
import io.sluice.node.model.topic.Publication;
import java.util.List;
import java.util.OptionalLong;

/** A topic as the target of outputs. */
record TopicTarget(LocatedResource topic, TopicReply.Described found, Publications publications)
        implements OutputTarget {
    @Override
    public Output accept(io.sluice.api.v1.Output given, String sender) {
        OutputTarget.require(
                !given.hasDelaySeconds() && !given.hasPriority() && !given.hasTimeToLiveSeconds(),
                "Only an output for a queue can have a delay, a priority or a time to live.");
        OutputTarget.require(!given.containsMessageAttributes(ReservedAttributes.IDEMPOTENCY_KEY), NO_KEY);
        PublishBatchRequestEntry entry = asPublish(given);
        TopicErrors.require(Publications.hasValidSubject(entry), "Subject");
        Publication message = publications.of(entry, topic.isFifo(), sender, "", given.getTraceHeader());
        TopicErrors.require(message.payload().size() <= Publications.ENCODED_BYTES_MAX, "Message too long");
        Reply room = found.undeliveredBytes() < Limits.TOPIC_BACKLOG_BYTES_MAX
                ? Reply.Done.DONE
                : new Reply.Rejected(RejectionCode.BACKLOG_FULL);
        TopicErrors.expect(
                Reply.Done.class,
                PublishRules.refusal(found.settings(), List.of(message)).orElse(room));
        return new Output(
                Output.Target.of(topic.id(), topic.tablet(), topic.name()),
                message.payload(),
                message.groupId(),
                message.deduplicationId(),
                OptionalLong.empty(),
                OptionalLong.empty(),
                Limits.PRIORITY_DEFAULT);
    }

    private static PublishBatchRequestEntry asPublish(io.sluice.api.v1.Output given) {
        PublishBatchRequestEntry.Builder entry = PublishBatchRequestEntry.newBuilder()
                .setMessage(given.getMessageBody())
                .putAllMessageAttributes(given.getMessageAttributesMap())
                .setMessageGroupId(given.getMessageGroupId())
                .setMessageDeduplicationId(given.getMessageDeduplicationId());
        return (given.hasSubject() ? entry.setSubject(given.getSubject()) : entry).build();
    }
}
