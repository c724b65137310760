/** Generates the code that copies Java records to protobuf messages and back. Needed only by the compiler. */
@NullMarked
package io.sluice.codegen;

import org.jspecify.annotations.NullMarked;
