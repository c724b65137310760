package io.sluice.node.raft.ratis;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;

/**
 * The parts of a replica's election state that Ratis keeps private. All members are looked up when a node starts, so
 * a version of Ratis that lacks one fails at once. Callers hold the division's lock, as Ratis does.
 */
final class ElectionState {
    private final Field startComplete;
    private final Method startAsPeer;
    private final Method changeToFollower;
    private final Method getState;
    private final Method getVotedFor;
    private final Method grantVote;
    private final Method persistMetadata;
    private final Method updateConfiguration;

    ElectionState() {
        try {
            Class<?> server = Class.forName("org.apache.ratis.server.impl.RaftServerImpl");
            startComplete = server.getDeclaredField("startComplete");
            startComplete.setAccessible(true);
            startAsPeer = method(server, "startAsPeer", RaftPeerRole.class);
            changeToFollower =
                    method(server, "changeToFollowerAndPersistMetadata", long.class, boolean.class, Object.class);
            getState = method(server, "getState");
            getVotedFor = method(getState.getReturnType(), "getVotedFor");
            grantVote = method(getState.getReturnType(), "grantVote", RaftPeerId.class);
            persistMetadata = method(getState.getReturnType(), "persistMetadata");
            updateConfiguration = method(getState.getReturnType(), "updateConfiguration", List.class);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of Ratis keeps its votes differently", e);
        }
    }

    /** Whether the replica has read its log, term and vote. */
    boolean isLoaded(RaftServer.Division replica) {
        try {
            return ((AtomicBoolean) startComplete.get(replica)).get();
        } catch (IllegalAccessException e) {
            throw new LinkageError("cannot read " + startComplete, e);
        }
    }

    void startElectionTimer(RaftServer.Division replica) throws IOException {
        call(startAsPeer, replica, RaftPeerRole.FOLLOWER);
    }

    /** Moves to a term that is not before the current one, and stores the vote unless another candidate has it. */
    boolean vote(RaftServer.Division replica, long term, RaftPeerId candidate) throws IOException {
        Object state = call(getState, replica);
        Object votedFor = call(getVotedFor, state);
        if (term == replica.getInfo().getCurrentTerm() && votedFor != null && !votedFor.equals(candidate)) {
            return false;
        }
        call(changeToFollower, replica, term, false, "candidate:" + candidate);
        call(grantVote, state, candidate);
        call(persistMetadata, state);
        return true;
    }

    void becomeFollower(RaftServer.Division replica, String reason) throws IOException {
        call(changeToFollower, replica, replica.getInfo().getCurrentTerm(), false, reason);
    }

    /** Writes the term and the vote. */
    void store(RaftServer.Division replica) throws IOException {
        call(persistMetadata, call(getState, replica));
    }

    void adoptConfiguration(RaftServer.Division replica, LogEntryProto entry) throws IOException {
        call(updateConfiguration, call(getState, replica), List.of(entry));
    }

    private static Method method(Class<?> type, String name, Class<?>... parameters) throws NoSuchMethodException {
        Method method = type.getDeclaredMethod(name, parameters);
        method.setAccessible(true);
        return method;
    }

    private static Object call(Method method, Object target, Object... arguments) throws IOException {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException | IllegalAccessException e) {
            throw new IOException(method.getName() + " failed", e);
        }
    }
}
