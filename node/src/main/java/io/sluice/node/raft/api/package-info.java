/** What the layers above see of replication, and what they provide to it. */
@NullMarked
package io.sluice.node.raft.api;

import org.jspecify.annotations.NullMarked;
