/**
 * The only clients that connect to the outside: HTTP endpoints, mail servers, SMS gateways, FCM and APNs. They know
 * nothing of topics. Each makes one attempt, and reports every failure as an {@link io.sluice.node.edge.out.Answer}.
 */
@NullMarked
package io.sluice.node.edge.out;

import org.jspecify.annotations.NullMarked;
