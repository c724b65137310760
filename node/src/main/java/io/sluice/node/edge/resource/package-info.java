/** What queues, topics and streams share at the edge: routing, policies, paging and tags. */
@NullMarked
package io.sluice.node.edge.resource;

import org.jspecify.annotations.NullMarked;
