/** Finds streams and their shards; ids, sequence numbers and errors. */
@NullMarked
package io.sluice.node.edge.stream.shard;

import org.jspecify.annotations.NullMarked;
