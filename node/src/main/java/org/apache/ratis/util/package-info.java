/** Replaces the checksum of Ratis's log, and the signal that wakes its threads. */
@NullMarked
package org.apache.ratis.util;

import org.jspecify.annotations.NullMarked;
