/** Tests of the measurement of load, and of the choice of relocations. */
@NullMarked
package io.sluice.node.edge.rebalance;

import org.jspecify.annotations.NullMarked;
