/** Copies a running store into a backup. */
@NullMarked
package dev.ordinal.backup.save;

import org.jspecify.annotations.NullMarked;
