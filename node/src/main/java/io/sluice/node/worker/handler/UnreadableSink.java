package io.sluice.node.worker.handler;

import io.sluice.node.api.secret.StoredSecrets;
import io.sluice.node.worker.pipe.Outcome;
import io.sluice.node.worker.pipe.PipeHealth;
import io.sluice.node.worker.pipe.Sink;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Stands for a handler whose secrets this node cannot open. It takes nothing, so no item uses up an attempt. */
public final class UnreadableSink<T> implements Sink<T> {
    private final PipeHealth health;

    /** Only an active pipe is asked for room. A paused one must keep the reason of its pause as its last error. */
    private boolean asked;

    public UnreadableSink(PipeHealth health) {
        this.health = health;
    }

    @Override
    public int room() {
        asked = true;
        return 0;
    }

    @Override
    public void tick() {
        if (asked) {
            health.failed("the handler is not called, because " + StoredSecrets.UNREADABLE);
        }
        asked = false;
    }

    @Override
    public CompletableFuture<Outcome> deliver(List<T> items, Runnable sent) {
        return CompletableFuture.failedFuture(StoredSecrets.unreadable());
    }
}
