/** Payloads, and the ids, digests, attributes and JSON of messages. */
@NullMarked
package io.sluice.node.api.message;

import org.jspecify.annotations.NullMarked;
