/** Loads and compiles the code of a starting node, by running calls against a scratch cluster in its process. */
@NullMarked
package io.sluice.node.app.warmup;

import org.jspecify.annotations.NullMarked;
