/** What commands share: global options, input, output and errors. */
@NullMarked
package io.sluice.client.cli.support;

import org.jspecify.annotations.NullMarked;
