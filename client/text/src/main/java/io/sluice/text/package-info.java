/** Reads the text files that users give to nodes, the client and the command line. */
@NullMarked
package io.sluice.text;

import org.jspecify.annotations.NullMarked;
