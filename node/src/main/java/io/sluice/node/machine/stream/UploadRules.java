package io.sluice.node.machine.stream;

import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.stream.ShardBatch;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.stream.HostedShardsRow;
import io.sluice.node.state.stream.StreamTables;
import io.sluice.node.state.stream.Upload;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Collects the pieces of records that are too large for one log entry. */
final class UploadRules {
    /** For each stream on each tablet. */
    private static final int UPLOADS_MAX = 256;

    private UploadRules() {}

    static Reply stage(StreamCommand.Stage command, ApplyContext context) {
        Optional<HostedShardsRow> hosted = ShardRules.find(context.tx(), command.stream());
        if (hosted.isEmpty()) {
            return new Reply.Rejected(RejectionCode.RESOURCE_MISSING);
        }
        List<Upload> uploads = new ArrayList<>(hosted.get().uploads());
        if (uploads.stream().noneMatch(upload -> upload.id() == command.upload())) {
            if (command.position() > 0 || uploads.size() == UPLOADS_MAX) {
                return new Reply.Rejected(RejectionCode.UPLOAD_REFUSED);
            }
            uploads.add(new Upload(command.upload(), context.nowMillis()));
            ShardRules.save(command.stream(), hosted.get().withUploads(uploads), context);
        }
        context.tx()
                .put(
                        StreamTables.PIECES,
                        new Keys.InLine(command.stream(), command.upload(), command.position()),
                        command.piece());
        return Reply.Done.DONE;
    }

    /** The pieces of a rejected put stay for its retry. */
    static Reply complete(StreamCommand.Put command, ApplyContext context) {
        ResourceId stream = command.stream();
        List<Bytes> pieces = new ArrayList<>();
        context.tx()
                .scan(
                        StreamTables.PIECES,
                        new Keys.InLine(stream, command.upload(), 0),
                        new Keys.InLine(stream, command.upload(), -1L),
                        (key, piece) -> pieces.add(piece));
        if (pieces.isEmpty()) {
            return new Reply.Rejected(RejectionCode.UPLOAD_REFUSED);
        }
        ShardBatch last = command.batches().get(0);
        pieces.add(last.records());
        ShardBatch whole = new ShardBatch(last.shard(), last.count(), Bytes.join(pieces));
        Reply reply = ShardRules.put(
                new StreamCommand.Put(stream, List.of(whole), command.layout(), command.limit(), 0), context);
        if (reply.isKept()) {
            HostedShardsRow hosted = ShardRules.find(context.tx(), stream).orElseThrow();
            ShardRules.save(
                    stream, remove(stream, hosted, upload -> upload.id() == command.upload(), context.tx()), context);
        }
        return reply;
    }

    /** The caller saves the result. */
    static HostedShardsRow expire(ResourceId stream, HostedShardsRow hosted, ApplyContext context) {
        return remove(stream, hosted, upload -> upload.expiresMillis() <= context.nowMillis(), context.tx());
    }

    private static HostedShardsRow remove(ResourceId stream, HostedShardsRow hosted, Predicate<Upload> ended, Tx tx) {
        hosted.uploads().stream()
                .filter(ended)
                .forEach(upload -> tx.deleteRange(
                        StreamTables.PIECES,
                        new Keys.InLine(stream, upload.id(), 0),
                        new Keys.InLine(stream, upload.id(), -1L)));
        return hosted.withUploads(
                hosted.uploads().stream().filter(ended.negate()).toList());
    }
}
