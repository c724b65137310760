/** Splits and checks records, and encodes them as objects: concatenated, compressed, or as Parquet. */
@NullMarked
package io.sluice.node.worker.firehose.format;

import org.jspecify.annotations.NullMarked;
