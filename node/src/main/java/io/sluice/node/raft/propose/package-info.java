/** Group commit: puts the waiting commands into log entries. */
@NullMarked
package io.sluice.node.raft.propose;

import org.jspecify.annotations.NullMarked;
