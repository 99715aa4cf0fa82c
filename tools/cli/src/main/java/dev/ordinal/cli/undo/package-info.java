/** Compares states and writes their differences: the work of diff, revert, export and import. */
@NullMarked
package dev.ordinal.cli.undo;

import org.jspecify.annotations.NullMarked;
