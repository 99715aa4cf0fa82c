/** Decides when applied changes are written to the database, and when that is flushed. PURE. */
@NullMarked
package dev.ordinal.journal.saving;

import org.jspecify.annotations.NullMarked;
