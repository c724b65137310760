/** Replaces the way in which a leader without a lease confirms a read. */
@NullMarked
package org.apache.ratis.server.impl;

import org.jspecify.annotations.NullMarked;
