/** Tests of the log filters. */
@NullMarked
package io.sluice.node.app.log;

import org.jspecify.annotations.NullMarked;
