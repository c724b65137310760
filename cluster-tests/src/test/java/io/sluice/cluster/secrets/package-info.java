/** Plants secrets in a cluster, and searches all that it shows and writes for them. */
@NullMarked
package io.sluice.cluster.secrets;

import org.jspecify.annotations.NullMarked;
