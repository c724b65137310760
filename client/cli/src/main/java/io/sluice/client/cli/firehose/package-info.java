/** The commands for delivery streams, and their settings as the command line and resource files write them. */
@NullMarked
package io.sluice.client.cli.firehose;

import org.jspecify.annotations.NullMarked;
