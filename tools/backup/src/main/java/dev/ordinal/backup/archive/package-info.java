/** Reads and writes the pieces of a backup at its destination. */
@NullMarked
package dev.ordinal.backup.archive;

import org.jspecify.annotations.NullMarked;
