/** How long the Raft log is kept on disk and in memory, and checks of it. */
@NullMarked
package io.sluice.node.raft.log;

import org.jspecify.annotations.NullMarked;
