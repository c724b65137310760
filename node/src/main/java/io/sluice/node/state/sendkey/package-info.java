/** The idempotency keys of queues and topics. */
@NullMarked
package io.sluice.node.state.sendkey;

import org.jspecify.annotations.NullMarked;
