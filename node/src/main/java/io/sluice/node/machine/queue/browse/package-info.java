/** Reads messages without receiving them. */
@NullMarked
package io.sluice.node.machine.queue.browse;

import org.jspecify.annotations.NullMarked;
