/**
 * Decides which nodes hold each data tablet, and moves replicas there. Begin at {@code Planner}; {@code ReplicaKeeper}
 * and {@code ReplicaMover} carry out what it records in the catalog.
 */
@NullMarked
package io.sluice.node.cluster.placement;

import org.jspecify.annotations.NullMarked;
