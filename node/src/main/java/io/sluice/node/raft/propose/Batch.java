package io.sluice.node.raft.propose;

import io.sluice.node.command.Entry;
import io.sluice.node.command.Reply;
import io.sluice.node.raft.api.ProposeFailure;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * A log entry proposed by this node, from submission to its replies. Ratis carries it as the message and as the
 * transaction context, so the leader need not decode what it encoded.
 */
public final class Batch implements Message {
    private final List<Proposal> proposals;
    private final int calls;
    private final Entry entry;
    private final ByteString content;
    private final long submittedNanos;
    private final AtomicBoolean finished = new AtomicBoolean();
    private volatile @Nullable TransactionContext transaction;
    private volatile boolean applied;

    Batch(List<Proposal> proposals, int calls, Entry entry, ByteString content, long submittedNanos) {
        this.proposals = proposals;
        this.calls = calls;
        this.entry = entry;
        this.content = content;
        this.submittedNanos = submittedNanos;
    }

    public Entry entry() {
        return entry;
    }

    int commands() {
        return proposals.size();
    }

    /** The commands without the long polls that joined them. */
    int calls() {
        return calls;
    }

    long submittedNanos() {
        return submittedNanos;
    }

    @Override
    public ByteString getContent() {
        return content;
    }

    public void started(TransactionContext context) {
        transaction = context;
    }

    /** Whether the entry may be in the log. False only if it is certain that Ratis never assigned it an index. */
    boolean mayBeInLog() {
        TransactionContext context = transaction;
        return context != null && context.getLogEntry() != null;
    }

    public void markApplied() {
        applied = true;
    }

    boolean isApplied() {
        return applied;
    }

    /** True for the first caller only, which must then release the batch's in-flight slot. */
    boolean finish() {
        return finished.compareAndSet(false, true);
    }

    void reply(List<Reply> replies) {
        for (int i = 0; i < proposals.size(); i++) {
            proposals.get(i).complete(replies.get(i));
        }
    }

    /** Fails the proposals that have no reply yet. */
    void fail(ProposeFailure failure) {
        proposals.forEach(each -> each.completeExceptionally(failure));
    }

    @Override
    public String toString() {
        return "batch of " + proposals.size() + " commands, " + content.size() + " bytes";
    }
}
