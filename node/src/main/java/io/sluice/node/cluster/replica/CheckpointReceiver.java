package io.sluice.node.cluster.replica;

import io.sluice.node.raft.api.LogPosition;
import io.sluice.node.storage.file.StoreFiles;
import io.sluice.peer.v1.FetchCheckpointResponse;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;

/**
 * Stores the files that a {@link CheckpointSender} sends. Each is verified by its checksum and fsynced. Those that
 * never change get a second name in {@code downloads}, their version, so that the next attempt need not fetch them.
 */
record CheckpointReceiver(Path into, Path downloads, LongConsumer receivedBytes) {
    /** The versions of the files that earlier attempts have completed. */
    Set<Long> downloaded() throws IOException {
        return StoreFiles.list(Files.createDirectories(downloads)).stream()
                .map(file -> HexFormat.fromHexDigitsToLong(file.getFileName().toString()))
                .collect(Collectors.toSet());
    }

    /** Replaces the content of {@code into}; returns the position that the sender announced. */
    LogPosition receive(Iterator<FetchCheckpointResponse> pieces) throws IOException {
        StoreFiles.delete(into);
        Set<Long> outdated = new HashSet<>(downloaded());
        FetchCheckpointResponse first = pieces.next();
        FetchCheckpointResponse piece = pieces.next();
        for (; piece.getDownloaded(); piece = pieces.next()) {
            Files.createLink(target(piece), download(piece.getVersion()));
            outdated.remove(piece.getVersion());
        }
        for (long version : outdated) {
            Files.delete(download(version));
        }
        for (; !piece.getEnd(); piece = pieces.next()) {
            receiveFile(piece, pieces);
        }
        return new LogPosition(first.getTerm(), first.getIndex());
    }

    private void receiveFile(FetchCheckpointResponse first, Iterator<FetchCheckpointResponse> pieces)
            throws IOException {
        Path file = target(first);
        CRC32C checksum = new CRC32C();
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            FetchCheckpointResponse piece = first;
            channel.position(first.getOffset());
            while (true) {
                checksum.update(piece.getData().asReadOnlyByteBuffer());
                var data = piece.getData().asReadOnlyByteBuffer();
                receivedBytes.accept(data.remaining());
                while (data.hasRemaining()) {
                    channel.write(data);
                }
                if (piece.getLastOfFile()) {
                    break;
                }
                piece = pieces.next();
            }
            if ((int) checksum.getValue() != piece.getCrc32C()) {
                throw new IOException("checksum of " + first.getFile() + " does not match");
            }
            channel.force(true);
        }
        if (first.getVersion() != 0) {
            Files.createLink(download(first.getVersion()), file);
        }
    }

    private Path target(FetchCheckpointResponse piece) throws IOException {
        Path file = into.resolve(piece.getFile()).normalize();
        if (!file.startsWith(into)) {
            throw new IOException("a checkpoint's file lies outside of it: " + piece.getFile());
        }
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        return file;
    }

    private Path download(long version) {
        return downloads.resolve(HexFormat.of().toHexDigits(version));
    }
}
