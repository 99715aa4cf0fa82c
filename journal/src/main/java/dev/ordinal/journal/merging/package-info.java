/** Decides which files of the state are worth rewriting, to keep their number bounded. PURE. */
@NullMarked
package dev.ordinal.journal.merging;

import org.jspecify.annotations.NullMarked;
