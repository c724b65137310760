/**
 * The rules of topics: attributes, versions of subscriptions, deduplication, and the journal of undelivered messages.
 */
@NullMarked
package io.sluice.node.machine.topic;

import org.jspecify.annotations.NullMarked;
