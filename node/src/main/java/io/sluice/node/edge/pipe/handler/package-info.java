/** The sink that posts batches to HTTP endpoints, as plain bodies or as Lambda's events. */
@NullMarked
package io.sluice.node.edge.pipe.handler;

import org.jspecify.annotations.NullMarked;
