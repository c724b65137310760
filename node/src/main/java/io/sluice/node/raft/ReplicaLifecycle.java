package io.sluice.node.raft;

import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.DamagedLogException;
import io.sluice.node.raft.api.ProposeFailure;
import io.sluice.node.raft.api.RaftConfig;
import io.sluice.node.raft.api.RaftPeers;
import io.sluice.node.raft.log.StoredLog;
import io.sluice.node.raft.propose.Failures;
import io.sluice.node.raft.propose.LogSubmit;
import io.sluice.node.raft.ratis.GroupIds;
import io.sluice.node.raft.ratis.VotersRecord;
import io.sluice.node.storage.file.StoreFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.exceptions.AlreadyExistsException;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates, reopens and deletes the replicas of a running node. Thread-safe. */
public final class ReplicaLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaLifecycle.class);

    private final RaftConfig config;
    private final GroupIds groups;
    private final RaftServer server;
    private final LogSubmit submit;
    private final Map<TabletId, HostedTablet> hosted;
    private final Set<RaftGroupId> creating;
    private final Map<TabletId, ReplicaFailures.Damage> damaged;
    private boolean stopped;

    ReplicaLifecycle(
            RaftConfig config,
            RaftServer server,
            LogSubmit submit,
            Map<TabletId, HostedTablet> hosted,
            Set<RaftGroupId> creating,
            Map<TabletId, ReplicaFailures.Damage> damaged) {
        this.damaged = new ConcurrentSkipListMap<>(damaged);
        this.config = config;
        this.groups = new GroupIds(config.clusterId());
        this.server = server;
        this.submit = submit;
        this.hosted = hosted;
        this.creating = creating;
    }

    synchronized CompletableFuture<Void> create(TabletId tablet, List<NodeId> members) {
        if (stopped) {
            return CompletableFuture.failedFuture(ProposeFailure.unknown("this node is stopping"));
        }
        if (damaged.containsKey(tablet)) {
            return CompletableFuture.allOf(); // it exists, and an empty one must not take its place
        }
        RaftPeers peers = config.peers().get();
        try {
            ReplicaFolders.restoreVote(config, tablet);
            VotersRecord.discardFirstMembers(folder(tablet).resolve(ReplicaFolders.LOG));
            List<PeerId> voters =
                    members.stream().map(node -> peers.find(node).orElseThrow()).toList();
            // Without formatting, which fails if an interrupted attempt has left its folder.
            GroupManagementRequest request = GroupManagementRequest.newAdd(
                    submit.clientId(), server.getId(), submit.nextCallId(), groups.group(tablet, voters), false);
            creating.add(groups.of(tablet));
            return server.groupManagementAsync(request).handle(Failures::cause).thenAccept(cause -> {
                creating.remove(groups.of(tablet));
                if (cause != null && !(cause instanceof AlreadyExistsException)) {
                    LOG.error("cannot create a replica tablet={}", tablet, cause);
                    throw notCreated(tablet, cause);
                }
                sync(tablet);
            });
        } catch (IOException | RuntimeException e) {
            return CompletableFuture.failedFuture(notCreated(tablet, e));
        }
    }

    /**
     * Reopens the replicas that Ratis has closed because they found themselves without a vote. One that is joining or
     * leaving may still be needed for an election, also that of the catalog, so this asks nobody. Blocks.
     */
    synchronized void reopenClosed(Predicate<TabletId> mayLoseVote) {
        for (HostedTablet replica : hosted.values()) {
            if (!stopped
                    && replica.isClosed()
                    && !replica.failures().isDamaged()
                    && mayLoseVote.test(replica.tablet())
                    && server.getLifeCycleState().isRunning()) {
                LOG.info("reopening the replica of {}, which has closed itself", replica.tablet());
                reopen(replica.tablet());
            }
        }
    }

    /** Closes the replicas that have met damage. Blocks. */
    synchronized void closeDamaged() throws IOException {
        for (HostedTablet replica : hosted.values()) {
            Optional<ReplicaFailures.Damage> damage = replica.failures().damage();
            if (!stopped && damage.isPresent() && !damaged.containsKey(replica.tablet())) {
                close(replica.tablet());
                ReplicaFolders.setAside(config, replica.tablet());
                damaged.put(replica.tablet(), damage.get());
            }
        }
    }

    /** Releases all replicas of a server that could not start, and returns the damaged ones. */
    synchronized Map<TabletId, ReplicaFailures.Damage> setAsideAfterFailedStart() throws IOException {
        for (HostedTablet replica : hosted.values()) {
            TabletId tablet = replica.tablet();
            replica.release();
            if (!new StoredLog(folder(tablet).resolve(ReplicaFolders.LOG)).read(true, entry -> {})) {
                replica.failures().recordDamage(new DamagedLogException("a file of the log is damaged or missing"));
            }
            if (replica.failures().isDamaged()) {
                ReplicaFolders.setAside(config, tablet);
                damaged.put(tablet, replica.failures().damage().orElseThrow());
            }
        }
        return damaged;
    }

    /** The replicas that are closed, and wait for a {@link ReplicaReplacement}. */
    public List<TabletId> damaged() {
        return List.copyOf(damaged.keySet());
    }

    /** Whether this node has a replica, be it damaged. */
    public boolean exists(TabletId tablet) {
        return damaged.containsKey(tablet) || hosted.containsKey(tablet);
    }

    boolean hasDamagedLog(TabletId tablet) {
        return damaged.get(tablet) == ReplicaFailures.Damage.LOG;
    }

    /** Opens a complete replacement in place of a damaged replica, unless that was deleted meanwhile. Blocks. */
    synchronized void replace(TabletId tablet) throws IOException {
        if (stopped || !damaged.containsKey(tablet)) {
            throw new IOException("the replica of " + tablet + " is no longer wanted");
        }
        ReplicaFolders.move(ReplicaFolders.replacement(config, tablet), folder(tablet));
        damaged.remove(tablet);
        StoreFiles.delete(ReplicaFolders.damaged(config, tablet));
        open(tablet);
    }

    private void open(TabletId tablet) {
        try {
            create(tablet, List.of()).join();
        } catch (CompletionException e) {
            if (!Objects.requireNonNull(hosted.get(tablet)).failures().isDamaged()) {
                throw e;
            }
        }
    }

    /** Waits for a running change, and opens no replica afterwards. */
    synchronized void stop() {
        stopped = true;
    }

    /** Blocks. */
    synchronized void reopen(TabletId tablet) {
        close(tablet);
        open(tablet);
    }

    /** Blocks. The replica counts as held until {@code freed} has run. */
    public synchronized void delete(TabletId tablet, Runnable freed) throws IOException {
        if (!damaged.containsKey(tablet)) {
            close(tablet);
        }
        ReplicaFolders.delete(config, tablet);
        freed.run();
        hosted.remove(tablet);
        damaged.remove(tablet);
    }

    public Path folder(TabletId tablet) {
        return ReplicaFolders.folder(config, tablet);
    }

    private void close(TabletId tablet) {
        HostedTablet replica = Objects.requireNonNull(hosted.get(tablet));
        replica.retire();
        if (replica.stateMachine().division() != null) {
            server.groupManagementAsync(GroupManagementRequest.newRemove(
                            submit.clientId(), server.getId(), submit.nextCallId(), replica.group(), false, false))
                    .join();
        }
        replica.release();
    }

    private void sync(TabletId tablet) {
        try {
            ReplicaFolders.sync(config, tablet);
        } catch (IOException e) {
            throw notCreated(tablet, e);
        }
    }

    private static ProposeFailure notCreated(TabletId tablet, Throwable cause) {
        return ProposeFailure.unknown("cannot create a replica of " + tablet + ": " + Failures.text(cause));
    }
}
