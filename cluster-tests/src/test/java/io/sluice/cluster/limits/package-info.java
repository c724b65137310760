/** The limits of queues and the quotas of accounts. */
@NullMarked
package io.sluice.cluster.limits;

import org.jspecify.annotations.NullMarked;
