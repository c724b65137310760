/**
 * The only clients that connect to the outside: HTTP endpoints, mail servers, SMS gateways, FCM and APNs. They know
 * nothing of topics. Each makes one attempt, and reports every failure as a result.
 */
@NullMarked
package io.sluice.node.worker.outbound;

import org.jspecify.annotations.NullMarked;
