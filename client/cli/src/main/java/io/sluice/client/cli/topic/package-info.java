/** Commands for topics and subscriptions. */
@NullMarked
package io.sluice.client.cli.topic;

import org.jspecify.annotations.NullMarked;
