package io.sluice.node.cluster.replica;

import io.grpc.StatusRuntimeException;
import io.sluice.node.cluster.peer.ForwardedCommand;
import io.sluice.node.cluster.peer.PeerChannels;
import io.sluice.node.cluster.peer.Reachability;
import io.sluice.node.command.Command;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.codec.EntryCodec;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.RaftHost;
import io.sluice.node.raft.ReplicaReplacement;
import io.sluice.node.storage.file.StoreFailure;
import io.sluice.peer.v1.ReadConfigurationRequest;
import io.sluice.peer.v1.ReplicaReport;
import io.sluice.peer.v1.StatusResponse;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds a node to copy from for each replica that this node has closed as damaged. For one thread. */
public final class DamagedReplicas {
    private static final Logger LOG = LoggerFactory.getLogger(DamagedReplicas.class);
    private static final long CALL_MILLIS = 5_000;

    /** An attempt that has failed is not repeated for ten times as long as it took, up to this. */
    private static final long PAUSE_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

    private final RaftHost host;
    private final PeerChannels channels;
    private final Reachability reachability;
    private final Consumer<Boolean> outcomes;
    private final Map<TabletId, Failure> failures = new HashMap<>();

    private record Failure(String reason, long retryNanos) {}

    private record Holder(NodeId node, ReplicaReport replica) {}

    /** {@code outcomes} is told whether each attempt has succeeded. */
    public DamagedReplicas(
            RaftHost host, PeerChannels channels, Reachability reachability, Consumer<Boolean> outcomes) {
        this.host = host;
        this.channels = channels;
        this.reachability = reachability;
        this.outcomes = outcomes;
    }

    /** Runs one round; blocks while it copies. */
    public void round() {
        for (TabletId tablet : host.lifecycle().damaged()) {
            Failure last = failures.get(tablet);
            long beganNanos = System.nanoTime();
            if (last != null && beganNanos - last.retryNanos < 0) {
                continue;
            }
            try {
                replace(tablet);
                failures.remove(tablet);
                outcomes.accept(true);
            } catch (IOException | CompletionException | StatusRuntimeException | StoreFailure e) {
                long nowNanos = System.nanoTime();
                failures.put(
                        tablet,
                        new Failure(e.toString(), nowNanos + Math.min(PAUSE_NANOS_MAX, 10 * (nowNanos - beganNanos))));
                outcomes.accept(false);
                if (last == null || !last.reason.equals(e.toString())) {
                    LOG.warn("cannot replace a damaged replica yet, will retry tablet={}: {}", tablet, e.toString());
                }
            }
        }
    }

    private void replace(TabletId tablet) throws IOException {
        Holder holder = reachability.statuses().entrySet().stream()
                .flatMap(node ->
                        report(node.getValue(), tablet).map(replica -> new Holder(node.getKey(), replica)).stream())
                .max(Comparator.<Holder, Boolean>comparing(one -> one.replica.getReady())
                        .thenComparingLong(one -> one.replica.getAppliedIndex()))
                .orElseThrow(() -> new IOException("no other replica is reachable"));

        OptionalLong committed =
                holder.replica.getReady() ? OptionalLong.of(commit(holder.node, tablet)) : OptionalLong.empty();
        host.replacement()
                .run(
                        tablet,
                        new ReplicaReplacement.Source(
                                holder.node, committed, () -> configuration(holder.node, tablet)));
        LOG.info("replaced a damaged replica tablet={} from={}", tablet, holder.node);
    }

    /** Commits an entry without this node, and returns an index that is not before it. */
    private long commit(NodeId leader, TabletId tablet) throws IOException {
        Command noOp = new TabletCommand.NoOp();
        channels.to(leader)
                .execute(
                        tablet,
                        new ForwardedCommand(
                                RequestId.NONE,
                                noOp,
                                new Bytes(EntryCodec.encodeItem(RequestId.NONE, noOp)),
                                System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(CALL_MILLIS),
                                OptionalLong.empty()))
                .orTimeout(CALL_MILLIS, TimeUnit.MILLISECONDS)
                .join();
        return report(channels.to(leader).status(CALL_MILLIS).join(), tablet)
                .filter(ReplicaReport::getReady)
                .orElseThrow(() -> new IOException(leader + " no longer leads"))
                .getAppliedIndex();
    }

    private byte[] configuration(NodeId node, TabletId tablet) {
        return channels.to(node)
                .blockingStub(CALL_MILLIS)
                .readConfiguration(ReadConfigurationRequest.newBuilder()
                        .setTablet(tablet.value())
                        .build())
                .getEntry()
                .toByteArray();
    }

    private static Optional<ReplicaReport> report(StatusResponse status, TabletId tablet) {
        return status.getReplicasList().stream()
                .filter(replica -> replica.getTablet() == tablet.value())
                .findFirst();
    }
}
