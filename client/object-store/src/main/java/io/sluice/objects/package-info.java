/** Objects in S3 or in a directory, for the command line's backups and the nodes' tiered storage. */
@NullMarked
package io.sluice.objects;

import org.jspecify.annotations.NullMarked;
