/** The layout and the examples of the help. */
@NullMarked
package io.sluice.client.cli.help;

import org.jspecify.annotations.NullMarked;
