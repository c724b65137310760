/** Measures the load of tablets, and proposes relocations of queues that would even it out. */
@NullMarked
package io.sluice.node.edge.rebalance;

import org.jspecify.annotations.NullMarked;
