/** What all calls of the public APIs share: authentication, admission, request ids and metrics. */
@NullMarked
package io.sluice.node.edge.call;

import org.jspecify.annotations.NullMarked;
