/** Where a backup is stored: a folder or an S3 bucket. */
@NullMarked
package dev.ordinal.backup.destination;

import org.jspecify.annotations.NullMarked;
