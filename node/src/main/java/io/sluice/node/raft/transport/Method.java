package io.sluice.node.raft.transport;

import java.io.IOException;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.BytesValue;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.thirdparty.com.google.protobuf.Parser;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/**
 * A kind of request between nodes.
 *
 * @param code the type of its frames
 */
public record Method<Q extends MessageLite, R extends MessageLite>(int code, Parser<Q> requests, Parser<R> replies) {
    public static final Method<AppendEntriesRequestProto, AppendEntriesReplyProto> APPEND =
            new Method<>(16, AppendEntriesRequestProto.parser(), AppendEntriesReplyProto.parser());
    public static final Method<InstallSnapshotRequestProto, InstallSnapshotReplyProto> SNAPSHOT =
            new Method<>(17, InstallSnapshotRequestProto.parser(), InstallSnapshotReplyProto.parser());
    public static final Method<RequestVoteRequestProto, RequestVoteReplyProto> VOTE =
            new Method<>(18, RequestVoteRequestProto.parser(), RequestVoteReplyProto.parser());
    public static final Method<StartLeaderElectionRequestProto, StartLeaderElectionReplyProto> START_ELECTION =
            new Method<>(19, StartLeaderElectionRequestProto.parser(), StartLeaderElectionReplyProto.parser());

    /** Request and reply are messages of the layer above. Ratis has no such call. */
    public static final Method<BytesValue, BytesValue> STATUS =
            new Method<>(20, BytesValue.parser(), BytesValue.parser());

    static final List<Method<?, ?>> ALL = List.of(APPEND, SNAPSHOT, VOTE, START_ELECTION, STATUS);

    /** A single entry refers to the array. Several are copied, or a row of one would keep all of them on the heap. */
    Q parseRequest(byte[] bytes) throws IOException {
        CodedInputStream input = UnsafeByteOperations.unsafeWrap(bytes).newCodedInput();
        input.enableAliasing(true);
        Q request = requests.parseFrom(input);
        return request instanceof AppendEntriesRequestProto append && append.getEntriesCount() > 1
                ? requests.parseFrom(bytes)
                : request;
    }
}
