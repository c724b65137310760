/** The channels of Kinesis to plain S3: the deliveries of {@code worker.firehose} under other names. */
@NullMarked
package io.sluice.node.edge.channel;

import org.jspecify.annotations.NullMarked;
