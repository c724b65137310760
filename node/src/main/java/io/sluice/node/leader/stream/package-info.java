/** What leaders do for streams: bring the shards to the definition in the catalog. */
@NullMarked
package io.sluice.node.leader.stream;

import org.jspecify.annotations.NullMarked;
