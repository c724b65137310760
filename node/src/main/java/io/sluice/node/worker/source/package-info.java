/** What pipes read from: queues, and the shards of streams. */
@NullMarked
package io.sluice.node.worker.source;

import org.jspecify.annotations.NullMarked;
