/** How messages leave a queue without being deleted: as dead letters, by expiry, or for a move. */
@NullMarked
package io.sluice.node.machine.queue.departure;

import org.jspecify.annotations.NullMarked;
