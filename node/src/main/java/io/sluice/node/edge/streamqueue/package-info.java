/** The queues of Kinesis: a pipe puts references to records into an unlisted queue, whose rules do the rest. */
@NullMarked
package io.sluice.node.edge.streamqueue;

import org.jspecify.annotations.NullMarked;
