/** The values of queues that expire. */
@NullMarked
package io.sluice.node.model.expiry;

import org.jspecify.annotations.NullMarked;
