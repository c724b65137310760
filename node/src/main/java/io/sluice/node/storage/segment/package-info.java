/** The append-only files with the records of shards. */
@NullMarked
package io.sluice.node.storage.segment;

import org.jspecify.annotations.NullMarked;
