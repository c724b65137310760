/** Copies replicas between nodes, and compares them. */
@NullMarked
package io.sluice.node.cluster.replica;

import org.jspecify.annotations.NullMarked;
