/** Rows and tables of topics. */
@NullMarked
package io.sluice.node.state.topic;

import org.jspecify.annotations.NullMarked;
