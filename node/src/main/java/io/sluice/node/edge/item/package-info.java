/** Serves the operations of DynamoDB that the Kinesis Client Library needs. */
@NullMarked
package io.sluice.node.edge.item;

import org.jspecify.annotations.NullMarked;
