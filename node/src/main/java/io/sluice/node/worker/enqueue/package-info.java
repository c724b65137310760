/** The sinks of pipes that fill a queue. */
@NullMarked
package io.sluice.node.worker.enqueue;

import org.jspecify.annotations.NullMarked;
