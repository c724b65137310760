/** The one budget of a node for the memory that calls and deliveries take. Begin at {@link MemoryBudget}. */
@NullMarked
package io.sluice.node.cluster.memory;

import org.jspecify.annotations.NullMarked;
