/** Keeps leadership away from a node whose network or disk would hold up its tablets. Begin at {@code FitnessRule}. */
@NullMarked
package io.sluice.node.cluster.fitness;

import org.jspecify.annotations.NullMarked;
