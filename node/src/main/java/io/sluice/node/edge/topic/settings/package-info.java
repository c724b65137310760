/** Checks and shows the attributes of subscriptions and applications, and finds topics. */
@NullMarked
package io.sluice.node.edge.topic.settings;

import org.jspecify.annotations.NullMarked;
