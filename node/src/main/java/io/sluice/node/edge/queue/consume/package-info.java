/** The streaming Consume call. */
@NullMarked
package io.sluice.node.edge.queue.consume;

import org.jspecify.annotations.NullMarked;
