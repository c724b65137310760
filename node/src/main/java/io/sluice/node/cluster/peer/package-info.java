/** The other nodes: who they are, the connections to them, and the clock that they share. */
@NullMarked
package io.sluice.node.cluster.peer;

import org.jspecify.annotations.NullMarked;
