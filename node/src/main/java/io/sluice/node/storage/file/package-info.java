/** Writing, syncing, verifying and deleting files. */
@NullMarked
package io.sluice.node.storage.file;

import org.jspecify.annotations.NullMarked;
