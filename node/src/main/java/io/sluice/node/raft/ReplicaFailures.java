package io.sluice.node.raft;

import com.google.common.base.Throwables;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.DamagedLogException;
import io.sluice.node.raft.api.RaftConfig;
import io.sluice.node.storage.file.StoreFailure;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides what a failure of one replica means. Damage to its files ends only that replica, if other nodes may have a
 * copy. Anything else ends the node. Thread-safe.
 */
final class ReplicaFailures implements Consumer<Throwable> {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaFailures.class);

    private final TabletId tablet;
    private final RaftConfig config;
    private final Consumer<Throwable> fatal;
    private final AtomicReference<@Nullable Damage> damage = new AtomicReference<>();

    enum Damage {
        /** A file cannot be read. The log may be whole, which reading it will show. */
        FILE,
        /** The log is known to lack entries. */
        LOG
    }

    ReplicaFailures(TabletId tablet, RaftConfig config, Consumer<Throwable> fatal) {
        this.tablet = tablet;
        this.config = config;
        this.fatal = fatal;
    }

    @Override
    public void accept(Throwable thrown) {
        if (!recordDamage(thrown)) {
            fatal.accept(thrown);
        }
    }

    /** Returns whether the replica is damaged, by this failure or an earlier one. */
    boolean recordDamage(Throwable thrown) {
        boolean ofLog = Throwables.getCausalChain(thrown).stream().anyMatch(DamagedLogException.class::isInstance);
        if ((ofLog || StoreFailure.isDamage(thrown))
                && config.peers().get().addresses().size() > 1
                && damage.compareAndSet(null, ofLog ? Damage.LOG : Damage.FILE)) {
            LOG.error(
                    "a replica is damaged, closing it until it is copied from another node tablet={}", tablet, thrown);
        }
        return isDamaged();
    }

    boolean isDamaged() {
        return damage.get() != null;
    }

    Optional<Damage> damage() {
        return Optional.ofNullable(damage.get());
    }
}
