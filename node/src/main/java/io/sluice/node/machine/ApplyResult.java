package io.sluice.node.machine;

import io.sluice.node.command.Reply;
import io.sluice.node.machine.work.Work;
import java.util.List;

/** Result of applying one entry: one reply per item, in order, hints for the leader, and the work that it took. */
public record ApplyResult(List<Reply> replies, List<Effect> effects, Work work) {
    public ApplyResult withReplies(List<Reply> changed) {
        return new ApplyResult(changed, effects, work);
    }
}
