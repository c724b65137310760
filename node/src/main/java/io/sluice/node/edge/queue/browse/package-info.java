/** Browses and searches messages without receiving them. */
@NullMarked
package io.sluice.node.edge.queue.browse;

import org.jspecify.annotations.NullMarked;
