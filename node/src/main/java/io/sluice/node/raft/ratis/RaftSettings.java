package io.sluice.node.raft.ratis;

import io.sluice.node.raft.api.RaftConfig;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys.Log;
import org.apache.ratis.server.RaftServerConfigKeys.Read;
import org.apache.ratis.server.RaftServerConfigKeys.Rpc;
import org.apache.ratis.server.RaftServerConfigKeys.Snapshot;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/**
 * Settings of Ratis, each with its reason. Never enable {@code log.async-flush} (3.3.1 ignores a failed fsync) or
 * {@code log.unsafe-flush}: both report entries as durable that are not.
 */
public final class RaftSettings {
    /** Largest entry and largest append request; a larger entry would make the leader step down. */
    public static final SizeInBytes APPEND_BYTES_MAX = SizeInBytes.valueOf("4MB");

    private RaftSettings() {}

    public static RaftProperties of(RaftConfig config) {
        RaftProperties settings = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(settings, List.of(config.directory().toFile()));
        elections(settings, config);
        log(settings);
        appending(settings);
        snapshots(settings);
        requests(settings);
        return settings;
    }

    private static void elections(RaftProperties settings, RaftConfig config) {
        // A dead leader is detected after one or two such timeouts, which keeps the interruption below 3 s on a busy
        // small machine.
        Rpc.setTimeoutMin(settings, time(config.electionMin()));
        Rpc.setTimeoutMax(settings, time(config.electionMax()));
        // At startup there is no leader to disturb, so the first election may begin earlier.
        // A node without others has no leader to wait for.
        int haste = config.peers().get().addresses().size() == 1 ? 8 : 1;
        Rpc.setFirstElectionTimeoutMin(settings, time(config.electionMin().dividedBy(2L * haste)));
        Rpc.setFirstElectionTimeoutMax(settings, time(config.electionMax().dividedBy(haste)));
        // Bounds the waits inside Ratis, such as that for a leadership transfer.
        Rpc.setRequestTimeout(settings, millis(2_000));
        // Only triggers notifications about slow followers, which are not used; rare enough not to flood the log file.
        Rpc.setSlownessTimeout(settings, millis(10_000));
        // Only triggers notifications that there is no leader, after several elections; /readyz and the replica lag
        // show this anyway.
        RaftServerConfigKeys.Notification.setNoLeaderTimeout(settings, millis(5_000));
        // How long a leader may be paused by its JVM before it steps down. Never below the longest election timeout:
        // the followers would wait out the rest of it without a leader. The price is that a leader which lost its
        // majority waits equally long before it stands for election again.
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(
                settings, millis(Math.max(1_000, config.electionMax().toMillis())));
        // Ask the others before starting a term, so that a node which was isolated does not depose the leader when it
        // returns.
        RaftServerConfigKeys.LeaderElection.setPreVote(settings, true);
        // Ratis closes itself after a longer JVM pause. Set high, because ReplicaWatchdog decides when the process
        // ends.
        RaftServerConfigKeys.setCloseThreshold(settings, TimeDuration.valueOf(600, TimeUnit.SECONDS));
        // A new member without progress for this long is given up; the checkpoint of a large tablet takes a while to
        // start.
        RaftServerConfigKeys.setStagingTimeout(settings, millis(30_000));
        // Maximum lag at which a new member may vote, in entries. Entries hold many commands, so this is below the
        // default of 1000.
        RaftServerConfigKeys.setStagingCatchupGap(settings, 200);
    }

    private static void log(RaftProperties settings) {
        // Direct memory per tablet; must hold the largest append plus three blocks of the disk.
        Log.setWriteBufferSize(settings, SizeInBytes.valueOf((4L << 20) + 65_536));
        // Ratis purges only closed segments, and keeps the open one on the heap.
        Log.setSegmentSizeMax(settings, SizeInBytes.valueOf("8MB"));
        // Closed segments on the heap, per tablet. Each collection copies the cached entries, so more of them mean
        // longer pauses. At startup this many segments are also read into the heap, whatever their size.
        Log.setSegmentCacheNumMax(settings, 1);
        Log.setSegmentCacheSizeMax(settings, SizeInBytes.valueOf("32MB"));
        // Unlimited: an append that waits for space holds the log's lock, which applying needs, while the thread that
        // frees space waits for applying. AppendThrottle bounds this queue, because it counts unapplied entries.
        Log.setQueueElementLimit(settings, Integer.MAX_VALUE);
        Log.setQueueByteLimit(settings, SizeInBytes.valueOf("1TB"));
        // Entries that may share an fsync. The fsync also runs as soon as no other write waits, so this is never
        // reached with the few entries that a proposer has in flight.
        Log.setForceSyncNum(settings, 128);
        // Otherwise every advance of the commit index costs another entry with its own fsync and request.
        Log.setLogMetadataEnabled(settings, false);
        // An incomplete tail after a crash must not stop all tablets of the node; LogGuard distinguishes it from lost
        // entries.
        Log.setCorruptionPolicy(settings, Log.CorruptionPolicy.WARN_AND_RETURN);
    }

    private static void appending(RaftProperties settings) {
        Log.Appender.setBufferByteLimit(settings, APPEND_BYTES_MAX);

        // Composing append entries is slow (RATIS-2387, RATIS-2505).
        Log.setAppendEntriesComposeEnabled(settings, false);
        // Checkpoints are sent over our own peer service, because Ratis would hold the division's lock meanwhile.
        Log.Appender.setInstallSnapshotEnabled(settings, false);
    }

    private static void snapshots(RaftProperties settings) {
        // SnapshotScheduler decides when to flush while the node runs. Ratis takes a snapshot at a stop only if the
        // automatic trigger is on.
        Snapshot.setAutoTriggerEnabled(settings, true);
        Snapshot.setAutoTriggerThreshold(settings, Long.MAX_VALUE);
        Snapshot.setTriggerWhenStopEnabled(settings, true);
        // SnapshotScheduler decides when; by default Ratis ignores requests until 1024 entries were applied.
        Snapshot.setCreationGap(settings, 1);
        // LogRetention decides what is purged. Ratis counts only entries, and ignores checkpoints that are being sent.
        Log.setPurgeGap(settings, 1);
        Log.setPurgePreservationLogNum(settings, 0);
    }

    private static void requests(RaftProperties settings) {
        // The proposer has only a few entries in flight; this limit only catches its bugs.
        RaftServerConfigKeys.Write.setElementLimit(settings, 64);
        RaftServerConfigKeys.Write.setByteLimit(settings, SizeInBytes.valueOf("32MB"));
        // Retries are recognised by request ids, not by this cache. What it keeps makes collections longer.
        RaftServerConfigKeys.RetryCache.setExpiryTime(settings, millis(100));
        // A read reflects every write that was acknowledged before it, by whatever node.
        Read.setOption(settings, Read.Option.LINEARIZABLE);
        // A lease would save reads their round of heartbeats. But Ratis's followers vote in a later term even while
        // their leader holds one, so a replaced leader would answer with stale data.
        Read.setLeaderLeaseEnabled(settings, false);
        // A read that waits for entries to be applied fails before its caller times out, and is routed again.
        Read.setTimeout(settings, millis(3_000));
    }

    private static TimeDuration time(Duration duration) {
        return millis(duration.toMillis());
    }

    private static TimeDuration millis(long count) {
        return TimeDuration.valueOf(count, TimeUnit.MILLISECONDS);
    }
}
