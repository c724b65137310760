package io.sluice.node.raft.ratis;

import io.sluice.node.storage.file.SmallFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.apache.ratis.util.ProtoUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file in which a replica stores the members of its group. Ratis 3.3.1 writes it only when the first leader's entry
 * is applied, and replaces it by an empty file when the disk is full. A replica that has neither this file nor such an
 * entry in its log knows no members and never elects a leader, not even itself.
 */
public final class VotersRecord {
    /**
     * Index for a record written here: lower than that of any log entry with members, so that such an entry wins. Ratis
     * rejects -1.
     */
    private static final long BEFORE_ALL_ENTRIES = -2;

    private static final Logger LOG = LoggerFactory.getLogger(VotersRecord.class);
    public static final String FILE = "raft-meta.conf";
    private static final String FIRST_MEMBERS = "raft-meta.bootstrap";

    private VotersRecord() {}

    /** Deletes the record if it cannot be read, because Ratis would not open the replica. */
    public static void discardIfUnreadable(Path replica) throws IOException {
        if (read(replica.resolve(FILE)).isEmpty()) {
            Files.deleteIfExists(replica.resolve(FILE));
        }
    }

    /**
     * Deletes the members that Ratis stored when the replica was created. It opens no replica if they differ from
     * today's, or if a full disk has left their file empty.
     */
    public static void discardFirstMembers(Path replica) throws IOException {
        Files.deleteIfExists(replica.resolve(FIRST_MEMBERS));
    }

    /**
     * Rewrites the record if it cannot be read.
     *
     * @param replica folder of the replica's log
     * @param group the replica's group with its members
     */
    public static void repair(Path replica, RaftGroup group) throws IOException {
        Path record = replica.resolve(FILE);
        if (read(record).isPresent()) {
            return;
        }
        RaftConfigurationProto members = RaftConfigurationProto.newBuilder()
                .addAllPeers(ProtoUtils.toRaftPeerProtos(group.getPeers()))
                .build();
        SmallFile.write(
                record,
                LogEntryProto.newBuilder()
                        .setIndex(BEFORE_ALL_ENTRIES)
                        .setConfigurationEntry(members)
                        .build()
                        .toByteArray());
        LOG.info(
                "restored the missing or damaged membership file of a replica file={} members={}",
                record,
                group.getPeers());
    }

    /** Where a running replica keeps the record. */
    public static Path file(RaftServer.Division replica) {
        return replica.getRaftStorage().getStorageDir().getCurrentDir().toPath().resolve(FILE);
    }

    /** Whether a running replica has this configuration both in force and on its disk. False if that is unknown. */
    public static boolean isCurrent(RaftServer.Division replica, LogEntryProto configuration) {
        if (replica.getRaftConf().getLogEntryIndex() != configuration.getIndex()) {
            return false;
        }

        try {
            return read(file(replica))
                    .filter(stored -> areEqual(stored, configuration))
                    .isPresent();
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** Leaders send a configuration without its term, and its peers in any order. */
    private static boolean areEqual(LogEntryProto one, LogEntryProto other) {
        RaftConfigurationProto first = one.getConfigurationEntry();
        RaftConfigurationProto second = other.getConfigurationEntry();
        return one.getIndex() == other.getIndex()
                && Set.copyOf(first.getPeersList()).equals(Set.copyOf(second.getPeersList()))
                && Set.copyOf(first.getOldPeersList()).equals(Set.copyOf(second.getOldPeersList()));
    }

    private static Optional<LogEntryProto> read(Path record) throws IOException {
        if (!Files.exists(record)) {
            return Optional.empty();
        }
        try (InputStream in = Files.newInputStream(record)) {
            return Optional.of(LogEntryProto.parseFrom(in))
                    .filter(stored -> stored.getConfigurationEntry().getPeersCount() > 0);
        } catch (InvalidProtocolBufferException torn) {
            return Optional.empty();
        }
    }
}
