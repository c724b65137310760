/** Fills the real storage with old state of every kind, and checks that no step grows with it. */
@NullMarked
package io.sluice.node.ageing;

import org.jspecify.annotations.NullMarked;
