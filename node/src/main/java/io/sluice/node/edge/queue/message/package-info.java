/** Sends, receives, deletes and traces messages. */
@NullMarked
package io.sluice.node.edge.queue.message;

import org.jspecify.annotations.NullMarked;
