/** Dead-letter queues, move tasks and selective redrives. */
@NullMarked
package io.sluice.node.edge.queue.redrive;

import org.jspecify.annotations.NullMarked;
