/** The buckets that the operator has configured, and the keys that may be written there. */
@NullMarked
package io.sluice.node.worker.firehose.bucket;

import org.jspecify.annotations.NullMarked;
