package io.sluice.node.api.queue;

import io.sluice.api.v1.Message;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueReply.ReceivedOne;
import io.sluice.node.model.queue.Receipt;
import java.util.List;

/**
 * The messages of a receive, divided into those that the receiver gets and the others.
 *
 * @param withheld the unreadable ones; of a FIFO queue, the first of them and all after it
 * @param reason names an unreadable message and the cause; empty if there is none
 */
public record ReadableMessages(List<Shown> shown, List<ReceivedOne> withheld, String reason) {
    /** A message as it is stored, and as the API shows it. */
    public record Shown(ReceivedOne stored, Message message) {}

    /** For the field {@code withheld} of the API. */
    public String notice() {
        return "unreadable: " + reason;
    }

    public QueueCommand.ReportUnreadable report(LocatedResource queue) {
        return new QueueCommand.ReportUnreadable(
                queue.id(),
                withheld.stream()
                        .map(one -> new Receipt(one.sequence(), one.lease()))
                        .toList(),
                reason.substring(reason.indexOf(": ") + 2));
    }
}
