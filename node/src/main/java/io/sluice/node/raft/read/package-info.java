/** The threads on which a leader answers queries. */
@NullMarked
package io.sluice.node.raft.read;

import org.jspecify.annotations.NullMarked;
