package io.sluice.node.raft;

import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.TabletStore;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.storage.buffer.EntryLocation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The store of one replica while it is open. Users of the store hold the shared lock; opening, swapping and closing
 * hold the exclusive one.
 */
final class ReplicaStore {
    private final TabletId tablet;
    private final TabletStore.Opener opener;
    private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();
    private @Nullable TabletStore store;

    ReplicaStore(TabletId tablet, TabletStore.Opener opener) {
        this.tablet = tablet;
        this.opener = opener;
    }

    void open(Path directory) throws IOException {
        lock.writeLock().lock();
        try {
            closeStore();
            store = opener.open(tablet, directory);
        } finally {
            lock.writeLock().unlock();
        }
    }

    /** Closes the store, runs a change of the directories, and opens the directory that the change returns. */
    void swap(DirectoryChange change) throws IOException {
        lock.writeLock().lock();
        try {
            closeStore();
            store = opener.open(tablet, change.run());
        } finally {
            lock.writeLock().unlock();
        }
    }

    /** Runs an action while nobody else uses the open store. */
    void exclusively(Action action) throws IOException {
        lock.writeLock().lock();
        try {
            if (store == null) {
                throw new IOException("the replica of " + tablet + " is closed");
            }
            action.run();
        } finally {
            lock.writeLock().unlock();
        }
    }

    <R> R write(Optional<EntryLocation> location, Function<Tx, R> entry) {
        lock.readLock().lock();
        try {
            return opened().write(location, entry);
        } finally {
            lock.readLock().unlock();
        }
    }

    <R> R read(Function<View, R> read) {
        lock.readLock().lock();
        try {
            return opened().read(read);
        } finally {
            lock.readLock().unlock();
        }
    }

    /** Reads the rows; empty if the store is closed. */
    <R> Optional<R> readIfOpen(Function<View, R> read) {
        lock.readLock().lock();
        try {
            return store == null ? Optional.empty() : Optional.of(store.read(read));
        } finally {
            lock.readLock().unlock();
        }
    }

    /**
     * Runs a long read while entries are applied; empty if the store is closed. The store cannot be closed or swapped
     * meanwhile.
     */
    <R> Optional<R> scanIfOpen(Function<View, R> read) {
        lock.readLock().lock();
        try {
            return store == null ? Optional.empty() : Optional.of(store.scan(read));
        } finally {
            lock.readLock().unlock();
        }
    }

    /** Flushes the rows; false if the store is closed. */
    boolean flush() throws IOException {
        lock.readLock().lock();
        try {
            if (store == null) {
                return false;
            }
            store.flush();
            return true;
        } finally {
            lock.readLock().unlock();
        }
    }

    void checkpoint(Path directory) throws IOException {
        lock.readLock().lock();
        try {
            if (store == null) {
                throw new IOException("the replica of " + tablet + " is closed");
            }
            store.checkpoint(directory);
        } finally {
            lock.readLock().unlock();
        }
    }

    void close() {
        lock.writeLock().lock();
        try {
            closeStore();
        } finally {
            lock.writeLock().unlock();
        }
    }

    private TabletStore opened() {
        TabletStore current = store;
        if (current == null) {
            throw new IllegalStateException("the store of " + tablet + " is closed");
        }
        return current;
    }

    private void closeStore() {
        if (store != null) {
            store.close();
            store = null;
        }
    }

    /** Changes directories and returns the one to open. */
    interface DirectoryChange {
        Path run() throws IOException;
    }

    interface Action {
        void run() throws IOException;
    }
}
