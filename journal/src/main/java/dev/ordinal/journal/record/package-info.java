/**
 * The values that the journal stores: versions of keys, records of committed transactions, and
 * digests. PURE.
 */
@NullMarked
package dev.ordinal.journal.record;

import org.jspecify.annotations.NullMarked;
