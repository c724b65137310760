/** Figures of many resources at once, and their history, from this node's replicas. */
@NullMarked
package io.sluice.node.edge.overview;

import org.jspecify.annotations.NullMarked;
