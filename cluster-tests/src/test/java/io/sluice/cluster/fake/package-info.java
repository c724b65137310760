/** A proxy that makes a real node look broken, to show that the checkers notice. */
@NullMarked
package io.sluice.cluster.fake;

import org.jspecify.annotations.NullMarked;
