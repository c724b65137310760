/** The rules of item tables, the part of DynamoDB in which the Kinesis Client Library keeps its leases. */
@NullMarked
package io.sluice.node.machine.item;

import org.jspecify.annotations.NullMarked;
