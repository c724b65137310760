package io.sluice.node.leader.stream.tier;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import io.sluice.node.command.codec.BytesCodec;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.CipherFrames;
import io.sluice.node.model.JournalBatch;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.stream.TierBlock;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/** An object of the tier: a version byte, then blocks. A block has the count, time and stored bytes of each batch. */
final class TierObject {
    static final int BYTES = 8 << 20;
    private static final int BLOCK_BYTES = 1 << 20;
    private static final Pattern TIMED_KEY = Pattern.compile(".*/\\d+-\\p{XDigit}+-(\\d{1,18})");
    private static final int VERSION = 1;

    private final String key;
    private final ByteString.Output content = ByteString.newOutput();
    private final List<TierBlock> blocks = new ArrayList<>();
    private final List<JournalBatch> open = new ArrayList<>();
    private int openBytes;

    TierObject(String key) {
        this.key = key;
        content.write(VERSION);
    }

    boolean isFull() {
        return content.size() + openBytes >= BYTES;
    }

    /** Adds the batch that follows the last one. */
    void add(JournalBatch batch) throws IOException {
        open.add(batch);
        openBytes += batch.size();
        if (openBytes >= BLOCK_BYTES) {
            endBlock();
        }
    }

    List<TierBlock> finish() throws IOException {
        if (!open.isEmpty()) {
            endBlock();
        }
        return blocks;
    }

    byte[] takeContent() {
        byte[] bytes = content.toByteString().toByteArray();
        content.reset();
        return bytes;
    }

    private void endBlock() throws IOException {
        int offset = content.size();
        CRC32C checksum = new CRC32C();
        CodedOutputStream out = CodedOutputStream.newInstance(new CheckedOutputStream(content, checksum));
        long millis = open.get(0).millis();
        for (JournalBatch batch : open) {
            out.writeUInt32NoTag(batch.count());
            out.writeUInt64NoTag(batch.millis() - millis);
            out.writeBytesNoTag(BytesCodec.wrap(batch.records()));
            millis = batch.millis();
        }
        out.flush();
        blocks.add(new TierBlock(
                key,
                offset,
                content.size() - offset,
                (int) checksum.getValue(),
                open.get(0).first(),
                open.get(open.size() - 1).next(),
                open.get(0).millis(),
                millis,
                keysOf(open)));
        open.clear();
        openBytes = 0;
    }

    static List<JournalBatch> decode(TierBlock block, byte[] bytes) throws IOException {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes);
        if (bytes.length != block.size() || (int) checksum.getValue() != block.checksum()) {
            throw new IOException(block.object() + " is damaged in the block at byte " + block.offset());
        }
        List<JournalBatch> batches = new ArrayList<>();
        CodedInputStream in = CodedInputStream.newInstance(bytes);
        long first = block.first();
        long millis = block.firstMillis();
        while (!in.isAtEnd()) {
            int count = in.readUInt32();
            millis += in.readUInt64();
            int size = in.readUInt32();
            // A response counts only its batches, so they must not keep the whole block on the heap.
            batches.add(
                    new JournalBatch(first, count, millis, new Bytes(bytes, in.getTotalBytesRead(), size).compact()));
            in.skipRawBytes(size);
            first += count;
        }
        return batches;
    }

    /** See {@link TierBlock#keys}. */
    static List<String> keysOf(List<JournalBatch> batches) {
        Set<String> keys = new TreeSet<>();
        for (JournalBatch batch : batches) {
            if (CipherFrames.isEncrypted(batch.records())) {
                CipherFrames.forEachKey(batch.records(), keys::add);
            } else {
                keys.add("");
            }
        }
        return List.copyOf(keys);
    }

    /** Each attempt to upload has its own key, so none overwrites another. */
    static String newKey(String clusterId, ResourceId stream, int shard, long first, long nowMillis) {
        return String.format(
                Locale.ROOT,
                "%s/%d/%d/%019d-%016x-%d",
                clusterId,
                stream.value(),
                shard,
                first,
                ThreadLocalRandom.current().nextLong(),
                nowMillis);
    }

    /** When an object's upload began; 0 for one of an earlier release, whose key does not tell. */
    static long createdMillis(String key) {
        Matcher parts = TIMED_KEY.matcher(key);
        return parts.matches() ? Long.parseLong(parts.group(1)) : 0;
    }
}
