/** What the ports of a node answer to somebody without a credential. */
@NullMarked
package io.sluice.cluster.listeners;

import org.jspecify.annotations.NullMarked;
