/** The commands for quotas, and for what accounts store. */
@NullMarked
package io.sluice.client.cli.account;

import org.jspecify.annotations.NullMarked;
