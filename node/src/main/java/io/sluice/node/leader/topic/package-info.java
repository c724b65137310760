/** What leaders do for topics: deliver their journals to the subscribed queues. */
@NullMarked
package io.sluice.node.leader.topic;

import org.jspecify.annotations.NullMarked;
