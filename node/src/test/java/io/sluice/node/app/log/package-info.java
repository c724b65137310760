/** Tests of the log's filters and buffer. */
@NullMarked
package io.sluice.node.app.log;

import org.jspecify.annotations.NullMarked;
