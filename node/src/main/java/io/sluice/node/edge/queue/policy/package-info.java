/** The JSON documents of a queue: its access policy and its redrive policies. */
@NullMarked
package io.sluice.node.edge.queue.policy;

import org.jspecify.annotations.NullMarked;
