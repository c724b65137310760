/**
 * The connections that carry Raft's requests between two nodes. Nothing here waits for a replica or a disk, so the
 * event loops serve all tablets.
 */
@NullMarked
package io.sluice.node.raft.transport;

import org.jspecify.annotations.NullMarked;
