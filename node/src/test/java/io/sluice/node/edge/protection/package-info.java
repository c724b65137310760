/** Tests of the settings that promise a protection. */
@NullMarked
package io.sluice.node.edge.protection;

import org.jspecify.annotations.NullMarked;
