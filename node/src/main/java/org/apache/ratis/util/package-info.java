/** The one class of Ratis that the node replaces. */
@NullMarked
package org.apache.ratis.util;

import org.jspecify.annotations.NullMarked;
