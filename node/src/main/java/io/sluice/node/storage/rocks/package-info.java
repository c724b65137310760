/** RocksDB's settings and compactions, and how tables are laid out in it. */
@NullMarked
package io.sluice.node.storage.rocks;

import org.jspecify.annotations.NullMarked;
