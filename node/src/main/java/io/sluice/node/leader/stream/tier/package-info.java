/** Moves the older records of streams to an object store, and reads them there. Begin at {@code TierDuty}. */
@NullMarked
package io.sluice.node.leader.stream.tier;

import org.jspecify.annotations.NullMarked;
