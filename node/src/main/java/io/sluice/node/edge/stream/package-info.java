/** The API of streams as in Amazon Kinesis Data Streams. */
@NullMarked
package io.sluice.node.edge.stream;

import org.jspecify.annotations.NullMarked;
