/** FIFO queues and their message groups. */
@NullMarked
package io.sluice.node.machine.queue.fifo;

import org.jspecify.annotations.NullMarked;
