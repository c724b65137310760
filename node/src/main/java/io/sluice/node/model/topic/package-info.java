/** The values of topics: subscriptions, publications and deliveries. */
@NullMarked
package io.sluice.node.model.topic;

import org.jspecify.annotations.NullMarked;
