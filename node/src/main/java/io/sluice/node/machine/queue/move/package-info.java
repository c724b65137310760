/** Tasks that move messages out of a queue. */
@NullMarked
package io.sluice.node.machine.queue.move;

import org.jspecify.annotations.NullMarked;
