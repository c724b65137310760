/** Replaces the class by which Ratis writes its log files, finds entries in them, and evicts cached ones. */
@NullMarked
package org.apache.ratis.server.raftlog.segmented;

import org.jspecify.annotations.NullMarked;
