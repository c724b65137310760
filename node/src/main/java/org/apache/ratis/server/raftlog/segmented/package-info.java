/** Replaces the class by which Ratis writes its log files. Not null-marked, because the rest of it is Ratis's. */
package org.apache.ratis.server.raftlog.segmented;
