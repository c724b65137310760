/** Commands that administer a cluster. */
@NullMarked
package io.sluice.client.cli.admin;

import org.jspecify.annotations.NullMarked;
