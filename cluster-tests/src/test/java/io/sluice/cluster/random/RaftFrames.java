package io.sluice.cluster.random;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Carries the frames of one Raft connection, each direction on a thread of its own. It shows each request and reply to
 * the invariants, and lets the holds decide when it goes on.
 */
final class RaftFrames {
    /** Both ends begin with it, which tells a Raft connection from those of gRPC. */
    static final byte[] MAGIC = "SLK1".getBytes(StandardCharsets.US_ASCII);

    /** The length of the body, the type, and the number of the call. */
    private static final int HEADER_BYTES = 13;

    private static final int REPLY = 0;
    private static final int REFUSAL = 1;

    private final RaftInvariants invariants;
    private final RequestHolds holds;
    private final Map<Long, RaftRequest> unanswered = new ConcurrentHashMap<>();

    private static final class Frame {
        final int type;
        final long call;
        final byte[] bytes;

        Frame(DataInputStream input) throws IOException {
            int bodyBytes = input.readInt();
            bytes = new byte[HEADER_BYTES + bodyBytes];
            ByteBuffer header = ByteBuffer.wrap(bytes).putInt(bodyBytes);
            input.readFully(bytes, header.position(), header.remaining());
            type = header.get();
            call = header.getLong();
        }

        byte[] body() {
            return Arrays.copyOfRange(bytes, HEADER_BYTES, bytes.length);
        }
    }

    RaftFrames(RaftInvariants invariants, RequestHolds holds) {
        this.invariants = invariants;
        this.holds = holds;
    }

    /** Goes on after the magic number, until the connection ends. */
    void carryRequests(DataInputStream input, Consumer<byte[]> output) throws IOException {
        output.accept(new byte[] {input.readByte()}); // the kind of traffic
        while (true) {
            Frame frame = new Frame(input);
            Optional<RaftRequest> request = RaftRequest.parse(frame.type, frame.body());
            if (request.isEmpty()) {
                output.accept(frame.bytes);
            } else {
                unanswered.put(frame.call, request.get());
                invariants.sent(request.get());
                holds.carryRequest(request.get(), () -> output.accept(frame.bytes));
            }
        }
    }

    /** Goes on after the magic number, until the connection ends. */
    void carryReplies(DataInputStream input, Consumer<byte[]> output) throws IOException {
        short nameBytes = input.readShort();
        output.accept(ByteBuffer.allocate(Short.BYTES + nameBytes)
                .putShort(nameBytes)
                .put(input.readNBytes(nameBytes))
                .array());
        while (true) {
            Frame frame = new Frame(input);
            RaftRequest request = frame.type == REPLY || frame.type == REFUSAL ? unanswered.remove(frame.call) : null;
            if (request == null) {
                output.accept(frame.bytes);
            } else {
                if (frame.type == REPLY && request.isAcceptedBy(frame.body())) {
                    invariants.accepted(request);
                }
                holds.carryReply(request, () -> output.accept(frame.bytes));
            }
        }
    }
}
