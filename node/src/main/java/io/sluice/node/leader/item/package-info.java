/** What the leader of the tablet of item tables does. */
@NullMarked
package io.sluice.node.leader.item;

import org.jspecify.annotations.NullMarked;
