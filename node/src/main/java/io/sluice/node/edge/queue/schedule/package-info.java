/** Creates, changes and lists schedules. */
@NullMarked
package io.sluice.node.edge.queue.schedule;

import org.jspecify.annotations.NullMarked;
