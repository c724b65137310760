/** The rules of streams: their definitions in the catalog, and their shards on data tablets. */
@NullMarked
package io.sluice.node.machine.stream;

import org.jspecify.annotations.NullMarked;
