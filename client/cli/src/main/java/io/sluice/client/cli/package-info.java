/** The {@code sluice} command line, with tables for people and JSON for scripts. */
@NullMarked
package io.sluice.client.cli;

import org.jspecify.annotations.NullMarked;
