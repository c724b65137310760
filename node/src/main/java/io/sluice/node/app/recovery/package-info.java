/**
 * Makes a new cluster of a backup, or of the last node of a cluster. Both are first staged in the data directory, as
 * rows and log of each tablet; the next start replays them.
 */
@NullMarked
package io.sluice.node.app.recovery;

import org.jspecify.annotations.NullMarked;
