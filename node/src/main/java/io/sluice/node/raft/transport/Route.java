package io.sluice.node.raft.transport;

import io.netty.channel.EventLoop;
import io.sluice.node.model.PeerId;
import io.sluice.node.raft.api.RaftPeers;
import java.util.Optional;

/** Where one connection leads, and the event loop that runs it. */
record Route(PeerId peer, RaftPeers.Address address, Traffic traffic, EventLoop loop, Optional<PeerHandshakes> tls) {}
