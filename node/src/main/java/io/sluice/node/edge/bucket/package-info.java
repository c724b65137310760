/** Turns the web hooks of object stores into messages with S3's events. */
@NullMarked
package io.sluice.node.edge.bucket;

import org.jspecify.annotations.NullMarked;
