/** Rows and tables of journals. */
@NullMarked
package io.sluice.node.state.journal;

import org.jspecify.annotations.NullMarked;
