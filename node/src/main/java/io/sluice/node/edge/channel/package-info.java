/** The channels of Kinesis to plain S3: the deliveries of {@code edge.delivery} under other names. */
@NullMarked
package io.sluice.node.edge.channel;

import org.jspecify.annotations.NullMarked;
