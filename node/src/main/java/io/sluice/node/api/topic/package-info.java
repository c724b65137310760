/** The names, settings and errors of topics and subscriptions, and what is published to them. */
@NullMarked
package io.sluice.node.api.topic;

import org.jspecify.annotations.NullMarked;
