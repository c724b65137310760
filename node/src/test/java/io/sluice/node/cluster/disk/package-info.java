/** Tests of the detection of slow disks. */
@NullMarked
package io.sluice.node.cluster.disk;

import org.jspecify.annotations.NullMarked;
