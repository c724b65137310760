/** DynamoDB's expressions. The log holds their texts, so a change of their meaning needs a new format. */
@NullMarked
package io.sluice.node.machine.item.expression;

import org.jspecify.annotations.NullMarked;
