/** Restores a backup: into the data directories of a new store, or into a scratch directory. */
@NullMarked
package dev.ordinal.server.backup;

import org.jspecify.annotations.NullMarked;
