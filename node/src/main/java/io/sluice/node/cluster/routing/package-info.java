/** Brings each command and query to its tablet's leader. */
@NullMarked
package io.sluice.node.cluster.routing;

import org.jspecify.annotations.NullMarked;
