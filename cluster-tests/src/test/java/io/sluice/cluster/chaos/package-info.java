/**
 * Long runs of the faults that {@code node/docs/faults.md} lists, under the checkers of all kinds. They need root, and
 * are not part of the ordinary build.
 */
@NullMarked
package io.sluice.cluster.chaos;

import org.jspecify.annotations.NullMarked;
