/** Checks records, and appends them to their shards. */
@NullMarked
package io.sluice.node.edge.stream.put;

import org.jspecify.annotations.NullMarked;
