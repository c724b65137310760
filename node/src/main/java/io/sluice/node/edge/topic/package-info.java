/** The API of topics as in Amazon SNS, and what their deliveries need to know about messages. */
@NullMarked
package io.sluice.node.edge.topic;

import org.jspecify.annotations.NullMarked;
