/** The sink that posts batches to HTTP endpoints, as plain bodies or as Lambda's events. */
@NullMarked
package io.sluice.node.worker.handler;

import org.jspecify.annotations.NullMarked;
