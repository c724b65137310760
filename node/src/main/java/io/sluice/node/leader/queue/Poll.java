package io.sluice.node.leader.queue;

import io.netty.util.Timeout;
import io.sluice.node.cluster.peer.ForwardedCommand;
import io.sluice.node.command.Reply;
import io.sluice.node.raft.api.ProposeFailure;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A poll in a {@link LongPolls}, whose lock guards the mutable fields. */
final class Poll {
    final ForwardedCommand call;
    final int wanted;

    /** End of the wait time, on the steady clock of the {@link LongPolls}. */
    final long untilMillis;

    /** Its arrival, as a mark of the leader's confirmations. */
    final long arrivalMark;

    final CompletableFuture<Reply> result = new CompletableFuture<>();

    @Nullable
    Timeout timeout;

    boolean watched;

    /** Whether the poll joined the entry with the messages that it waits for. */
    boolean piggybacked;

    Poll(ForwardedCommand call, int wanted, long untilMillis, long arrivalMark) {
        this.call = call;
        this.wanted = wanted;
        this.untilMillis = untilMillis;
        this.arrivalMark = arrivalMark;
    }

    /** Whether nobody waits for the reply any more. */
    boolean isUnheard() {
        return result.isDone() || call.callerGone().isDone();
    }

    void unpark() {
        if (timeout != null) {
            timeout.cancel();
            timeout = null;
        }
    }

    void finish(@Nullable Reply reply, @Nullable Throwable failure) {
        if (failure != null) {
            result.completeExceptionally(failure);
        } else if (reply != null) {
            result.complete(reply);
        }
    }

    void end(ProposeFailure why) {
        unpark();
        result.completeExceptionally(why);
    }
}
