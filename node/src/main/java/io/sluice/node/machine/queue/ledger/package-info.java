/** Settings and counters of a queue, and the bookkeeping that standard and FIFO queues share. */
@NullMarked
package io.sluice.node.machine.queue.ledger;

import org.jspecify.annotations.NullMarked;
