/** Brings planned batches of a shard to a bucket or an HTTP endpoint, for delivery streams and channels. */
@NullMarked
package io.sluice.node.worker.firehose;

import org.jspecify.annotations.NullMarked;
