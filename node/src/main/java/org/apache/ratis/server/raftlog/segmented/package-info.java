/** Replaces the class by which Ratis writes its log files, and finds entries in those files. */
@NullMarked
package org.apache.ratis.server.raftlog.segmented;

import org.jspecify.annotations.NullMarked;
