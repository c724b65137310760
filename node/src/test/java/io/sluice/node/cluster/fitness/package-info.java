/** Tests of the rule for nodes that are unfit to lead. */
@NullMarked
package io.sluice.node.cluster.fitness;

import org.jspecify.annotations.NullMarked;
