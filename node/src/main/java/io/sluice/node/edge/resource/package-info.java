/** What queues, topics and streams share at the edge: routing, policies, paging, batches, tags and payloads. */
@NullMarked
package io.sluice.node.edge.resource;

import org.jspecify.annotations.NullMarked;
