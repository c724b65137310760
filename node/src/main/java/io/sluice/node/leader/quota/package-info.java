/** Collects what accounts store, and refuses the writes of those that have reached their quota. */
@NullMarked
package io.sluice.node.leader.quota;

import org.jspecify.annotations.NullMarked;
