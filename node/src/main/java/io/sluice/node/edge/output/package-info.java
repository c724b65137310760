/** Deleting a message and sending its outputs in one step. Its targets are of two kinds, so it lies beside both. */
@NullMarked
package io.sluice.node.edge.output;

import org.jspecify.annotations.NullMarked;
