/** Rows and tables of streams. */
@NullMarked
package io.sluice.node.state.stream;

import org.jspecify.annotations.NullMarked;
