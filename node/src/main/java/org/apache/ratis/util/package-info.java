/** Replaces the checksum of Ratis's log. */
@NullMarked
package org.apache.ratis.util;

import org.jspecify.annotations.NullMarked;
