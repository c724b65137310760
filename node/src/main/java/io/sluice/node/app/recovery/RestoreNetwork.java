package io.sluice.node.app.recovery;

import io.sluice.node.raft.api.PeerTls;
import java.util.Optional;

/** How the nodes of a restore in parts reach each other. */
public record RestoreNetwork(String bindHost, Optional<PeerTls> tls) {}
