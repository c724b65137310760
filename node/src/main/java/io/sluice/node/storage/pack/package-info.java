/** Stores many neighbouring rows in one value of RocksDB. */
@NullMarked
package io.sluice.node.storage.pack;

import org.jspecify.annotations.NullMarked;
