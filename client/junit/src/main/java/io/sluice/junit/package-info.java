/** Runs Sluice for the tests of a program. */
@NullMarked
package io.sluice.junit;

import org.jspecify.annotations.NullMarked;
