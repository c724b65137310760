/** Iterators, reads and enhanced fan-out. */
@NullMarked
package io.sluice.node.edge.stream.read;

import org.jspecify.annotations.NullMarked;
