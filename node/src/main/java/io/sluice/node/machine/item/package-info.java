/** The rules of item tables, the part of DynamoDB in which consumers of streams keep their leases. */
@NullMarked
package io.sluice.node.machine.item;

import org.jspecify.annotations.NullMarked;
