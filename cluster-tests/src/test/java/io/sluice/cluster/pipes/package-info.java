/** Pipes that call handlers, on real nodes. */
@NullMarked
package io.sluice.cluster.pipes;

import org.jspecify.annotations.NullMarked;
