/** The values that select messages of a queue, to show, count or move them. */
@NullMarked
package io.sluice.node.model.queue.browse;

import org.jspecify.annotations.NullMarked;
