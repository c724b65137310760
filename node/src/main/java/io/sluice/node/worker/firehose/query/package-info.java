/** Partition queries: the part of jq that has no loops. */
@NullMarked
package io.sluice.node.worker.firehose.query;

import org.jspecify.annotations.NullMarked;
