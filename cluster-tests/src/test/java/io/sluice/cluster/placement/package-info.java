/** Clusters with more nodes than replicas. */
@NullMarked
package io.sluice.cluster.placement;

import org.jspecify.annotations.NullMarked;
