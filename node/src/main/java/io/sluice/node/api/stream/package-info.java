/** The numbers and errors of streams, and the settings of their pipes. */
@NullMarked
package io.sluice.node.api.stream;

import org.jspecify.annotations.NullMarked;
