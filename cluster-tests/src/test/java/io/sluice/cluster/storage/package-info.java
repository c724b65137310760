/** What is on the disks and in the tier. */
@NullMarked
package io.sluice.cluster.storage;

import org.jspecify.annotations.NullMarked;
