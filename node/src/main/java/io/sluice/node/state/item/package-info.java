/** The rows of item tables. */
@NullMarked
package io.sluice.node.state.item;

import org.jspecify.annotations.NullMarked;
