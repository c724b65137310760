/** The rows that wait on the heap until they are written to RocksDB. */
@NullMarked
package io.sluice.node.storage.buffer;

import org.jspecify.annotations.NullMarked;
