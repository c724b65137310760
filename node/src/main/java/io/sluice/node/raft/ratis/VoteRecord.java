package io.sluice.node.raft.ratis;

import io.sluice.node.storage.file.SmallFile;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file in which a replica stores its term and vote. When the disk is full, Ratis 3.3.1 replaces it by an empty file
 * ({@code RaftStorageMetadataFileImpl.atomicWrite} renames what it could not write), and then no replica of the node
 * can start. A replica that has lost its vote may only vote in a term in which it cannot have voted. So it moves to a
 * term far beyond all earlier ones. This makes the leader step down once, and the next term is above that one.
 */
public final class VoteRecord {
    /** More than the elections of a week without a single entry, at one every 600 ms. */
    static final long TERMS_SKIPPED = 1_000_000;

    private static final Logger LOG = LoggerFactory.getLogger(VoteRecord.class);
    public static final String FILE = "raft-meta";
    private static final String TERM = "term";

    private VoteRecord() {}

    /** Rewrites the record of a replica if it cannot be read. Must be called before the RaftServer starts. */
    public static void repair(Path replica) throws IOException {
        Path record = replica.resolve(FILE);
        boolean exists = Files.exists(record);
        if (exists && isReadable(record)) {
            return;
        }
        long last = lastTerm(replica);
        if (!exists && last == 0) {
            // The process ended while the replica was being created, so it has never voted.
            write(record, 0);
            return;
        }
        long term = last + TERMS_SKIPPED;
        write(record, term);
        LOG.warn(
                "restored a lost vote file, which a full disk can cause; skipped to a later term file={} term={}",
                record,
                term);
    }

    private static boolean isReadable(Path record) throws IOException {
        Properties properties = load(record);
        return properties.getProperty(TERM, "").matches("[0-9]{1,18}") && properties.containsKey("votedFor");
    }

    /** The highest term in the log; 0 if it has no entries. */
    private static long lastTerm(Path directory) throws IOException {
        long[] highest = {0};
        List<Path> files;
        try (Stream<Path> entries = Files.list(directory)) {
            files = entries.toList();
        }
        for (Path file : files) {
            LogSegmentPath segment = LogSegmentPath.matchLogSegment(file);
            if (segment != null) {
                LogSegment.readSegmentFile(
                        file.toFile(),
                        segment.getStartEnd(),
                        RaftSettings.APPEND_BYTES_MAX,
                        CorruptionPolicy.WARN_AND_RETURN,
                        null,
                        entry -> highest[0] = Math.max(highest[0], entry.getTerm()));
            }
        }
        return highest[0];
    }

    public static void write(Path record, long term) throws IOException {
        SmallFile.write(record, TERM + "=" + term + "\nvotedFor=\n");
    }

    /** The term in a record, which must be readable. */
    public static long term(Path record) throws IOException {
        return Long.parseLong(load(record).getProperty(TERM));
    }

    private static Properties load(Path record) throws IOException {
        Properties properties = new Properties();
        try (Reader in = Files.newBufferedReader(record, StandardCharsets.UTF_8)) {
            properties.load(in);
        } catch (CharacterCodingException | IllegalArgumentException altered) {
            properties.clear();
        }
        return properties;
    }
}
