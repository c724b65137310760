/** Standard queues, with their tenants and priorities. */
@NullMarked
package io.sluice.node.machine.queue.standard;

import org.jspecify.annotations.NullMarked;
