/** Finds out whether this node's disk is far slower than those of the other nodes, or hangs. */
@NullMarked
package io.sluice.node.cluster.disk;

import org.jspecify.annotations.NullMarked;
