/** The values of item tables. */
@NullMarked
package io.sluice.node.model.item;

import org.jspecify.annotations.NullMarked;
