/** The metrics that are read from the process, the stores and the replicas. */
@NullMarked
package io.sluice.node.app.meters;

import org.jspecify.annotations.NullMarked;
