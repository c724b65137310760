/** Adapts Ratis: settings, sockets, meters, files, and the appender that feeds a follower. */
@NullMarked
package io.sluice.node.raft.ratis;

import org.jspecify.annotations.NullMarked;
