/** What the leader of a tablet does for its queues: long polls, moves and schedules. */
@NullMarked
package io.sluice.node.leader.queue;

import org.jspecify.annotations.NullMarked;
