package io.sluice.client.backup;

import io.sluice.api.v1.AdminServiceGrpc;
import io.sluice.api.v1.BackupManifest;
import io.sluice.api.v1.NodeStatus;
import io.sluice.client.ClientConfig;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.objects.ObjectStore;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Takes one backup, or keeps taking them with the log in between. Goes to another node when one fails. */
public final class BackupJob {
    private static final int ATTEMPTS_MAX = 4;

    private final ClientConfig config;
    private final Repository repository;
    private final Options options;
    private final Consumer<String> out;
    private final Consumer<Taken> results;
    private final Map<Integer, String> nodesOfTablets = new HashMap<>();
    private String failedNode = "";

    /** The backup that this job has taken last, and when. */
    private Optional<String> current = Optional.empty();

    private long takenNanos;
    private boolean whole;

    /**
     * What to do.
     *
     * @param location where the backups are, as the tier's hold names it
     * @param full store every chunk again, and read nothing of earlier backups
     * @param keep backups to keep; 0 keeps all
     * @param follow pause between restore points; empty to end after one backup
     */
    public record Options(
            String location, boolean full, int keep, Optional<Duration> follow, Duration snapshotInterval) {}

    /**
     * A finished backup: the size of its snapshot, and how much of that was new.
     *
     * @param incompleteTablets those that had no leader, unless another of its restore points has all
     */
    public record Taken(String id, long bytes, long storedBytes, List<Integer> incompleteTablets) {}

    public BackupJob(
            ClientConfig config,
            Repository repository,
            Options options,
            Consumer<String> out,
            Consumer<Taken> results) {
        this.config = config;
        this.repository = repository;
        this.options = options;
        this.out = out;
        this.results = results;
    }

    /**
     * Returns whether the backup is whole, and holds its objects in the tier. A job that follows waits for the cluster
     * and the store for ever, once it has taken a backup.
     */
    public boolean run(SluiceClient client) throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                attempt(client);
                return whole;
            } catch (SluiceException.Unavailable | SluiceException.TimedOut | ObjectStore.Unavailable e) {
                if (current.isEmpty() && attempt >= ATTEMPTS_MAX) {
                    throw e;
                }
                out.accept(e.getMessage() + "; trying again");
                TimeUnit.SECONDS.sleep(1);
            }
        }
    }

    private void attempt(SluiceClient client) throws IOException, InterruptedException {
        String clusterId =
                client.services().call(AdminServiceGrpc.getListNodesMethod()).getClusterId();
        if (current.isPresent()
                && !repository.manifest(current.get()).getClusterId().equals(clusterId)) {
            current = Optional.empty();
        }
        Optional<String> previous = current.isPresent() || options.full ? current : repository.newest(clusterId);
        BackupManifest last =
                previous.isPresent() ? repository.manifest(previous.get()) : BackupManifest.getDefaultInstance();
        last.getTabletsList()
                .forEach(tablet -> nodesOfTablets.putIfAbsent(tablet.getTabletId(), Sources.origin(last, tablet)));
        NodeStatus member = choose(client, last.getNodeId());
        failedNode = member.getNodeId();
        try (Sources source =
                new Sources(client, node -> new SourceNode(config, node, clusterId), member, nodesOfTablets)) {
            TierHolder holder = new TierHolder(
                    repository,
                    options.location,
                    clusterId,
                    hold -> source.main().putHold(hold),
                    out);
            BackupWriter writer = new BackupWriter(repository, source, holder, options.follow.isPresent(), out);
            BackupWriter.Open backup =
                    current.isPresent() ? writer.reopen(current.get()) : take(writer, holder, clusterId, previous);
            while (options.follow.isPresent()) {
                TimeUnit.MILLISECONDS.sleep(options.follow.get().toMillis());
                if (System.nanoTime() - takenNanos > options.snapshotInterval.toNanos() || !writer.extend(backup)) {
                    backup = take(writer, holder, clusterId, current);
                }
            }
        }
    }

    private BackupWriter.Open take(BackupWriter writer, TierHolder holder, String clusterId, Optional<String> previous)
            throws IOException, InterruptedException {
        List<BackupManifest> known = new ArrayList<>();
        if (!options.full) {
            if (previous.isPresent()) {
                known.add(repository.manifest(previous.get()));
            }
            repository.unfinished(clusterId).ifPresent(known::add);
        }
        BackupWriter.Open backup = writer.create(known, previous);
        current = Optional.of(backup.id());
        takenNanos = System.nanoTime();
        BackupManifest manifest = repository.manifest(backup.id());
        List<Integer> incomplete = repository.lastCompleteTime(backup.id()).isPresent()
                ? List.of()
                : repository.incompleteTablets(
                        backup.id(), repository.times(backup.id()).get(0));
        results.accept(new Taken(backup.id(), BackupReader.bytes(manifest), writer.storedBytes(), incomplete));
        new BackupNeeds(repository, backup.id(), repository.times(backup.id()).get(0))
                .sealingFile()
                .ifPresent(file -> out.accept("keep a copy of " + file
                        + ": it is in no backup, and a restored cluster needs it to open its keys and secrets"));
        if (options.keep > 0) {
            repository
                    .keepNewest(manifest.getClusterId(), options.keep)
                    .forEach(id -> out.accept("deleted backup " + id));
        }
        whole = holder.renew() && incomplete.isEmpty();
        return backup;
    }

    /**
     * Prefers the node of the last backup, because the files of other nodes differ. After a failure it is the next
     * node's turn.
     */
    private NodeStatus choose(SluiceClient client, String preferred) {
        return client.services().call(AdminServiceGrpc.getListNodesMethod()).getNodesList().stream()
                .filter(member ->
                        member.getReachable() && member.getMemberState().equals("ACTIVE"))
                .min(Comparator.comparing(member -> failedNode.isEmpty()
                        ? !member.getNodeId().equals(preferred)
                        : member.getNodeId().compareTo(failedNode) <= 0))
                .orElseThrow(() -> new SluiceException.Unavailable("no active node is reachable"));
    }
}
