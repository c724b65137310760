/** Names, attributes, policies and errors of topics and subscriptions, and how they are found. */
@NullMarked
package io.sluice.node.edge.topic.settings;

import org.jspecify.annotations.NullMarked;
