/** Snapshot reads: the immutable state right after one order ID. */
@NullMarked
package dev.ordinal.journal.read;

import org.jspecify.annotations.NullMarked;
