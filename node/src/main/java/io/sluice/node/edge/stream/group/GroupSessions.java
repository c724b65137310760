package io.sluice.node.edge.stream.group;

import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.ConsumerReply;
import io.sluice.node.model.stream.GroupMember;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;

/** The members that this node serves. One heartbeat speaks for all, and its answer tells whose group has changed. */
public final class GroupSessions {
    private final GroupServices services;
    private final ShardReleases releases;
    private final Queue<GroupSession> open = new ConcurrentLinkedQueue<>();
    private CompletableFuture<Void> heartbeat = CompletableFuture.allOf();

    GroupSessions(GroupServices services) {
        this.services = services;
        this.releases = new ShardReleases(services::execute);
    }

    public ConsumerCommand.Join joining(LocatedResource stream, String group, String name, int timeoutMillis) {
        long id = services.parts().ids().fresh(ApiOperation.CONSUME_STREAM).number(0) & Long.MAX_VALUE;
        return new ConsumerCommand.Join(stream.id(), group, new GroupMember(id, name, timeoutMillis));
    }

    /** The timeout of a node as a member. A pause that causes no election does not move its pipes either. */
    public int nodeTimeoutMillis() {
        return (int) Math.max(GroupSession.TIMEOUT_MILLIS_MIN, services.electionMillis());
    }

    /** Serves a member that has joined. Call it on {@code serial}. */
    public GroupSession open(LocatedResource stream, ConsumerCommand.Join join, SessionPeer peer, Executor serial) {
        GroupSession session = new GroupSession(services, releases, stream, join, peer, serial);
        open.add(session);
        session.refresh();
        return session;
    }

    /** From one thread. */
    void tick() {
        open.removeIf(GroupSession::hasEnded);
        List<GroupSession> sessions = List.copyOf(open);
        services.meters().members().set(sessions.size());
        sessions.forEach(GroupSession::tick);
        if (!sessions.isEmpty() && heartbeat.isDone()) {
            heartbeat = services.execute(new ConsumerCommand.Heartbeat(
                            sessions.stream().map(GroupSession::memberId).toList()))
                    .thenAccept(reply -> {
                        if (reply instanceof ConsumerReply.Versions answer) {
                            for (int i = 0; i < sessions.size(); i++) {
                                sessions.get(i).confirm(answer.versions().get(i));
                            }
                        }
                    });
        }
    }
}
