/** Filter policies of subscriptions: their grammar, limits and matching, as in Amazon SNS. */
@NullMarked
package io.sluice.node.api.filter;

import org.jspecify.annotations.NullMarked;
