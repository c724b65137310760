/** What resources and accounts store, and their limits. */
@NullMarked
package io.sluice.node.model.quota;

import org.jspecify.annotations.NullMarked;
