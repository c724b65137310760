/** Messages that are sent later or repeatedly. */
@NullMarked
package io.sluice.node.machine.queue.schedule;

import org.jspecify.annotations.NullMarked;
