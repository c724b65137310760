/** Commands that run a cluster on this machine. */
@NullMarked
package io.sluice.client.cli.local;

import org.jspecify.annotations.NullMarked;
