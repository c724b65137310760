/** The values of queues: messages, message groups, limits of delivery, schedules. */
@NullMarked
package io.sluice.node.model.queue;

import org.jspecify.annotations.NullMarked;
