/** Checks and encodes what is published, and what endpoints have answered. */
@NullMarked
package io.sluice.node.edge.topic.publish;

import org.jspecify.annotations.NullMarked;
