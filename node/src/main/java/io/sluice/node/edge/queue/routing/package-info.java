/** Addresses and errors of queues, and the way from a call to the tablet of its queue. */
@NullMarked
package io.sluice.node.edge.queue.routing;

import org.jspecify.annotations.NullMarked;
