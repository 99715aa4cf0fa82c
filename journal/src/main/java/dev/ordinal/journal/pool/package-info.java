/**
 * The arithmetic of resource pools. Amounts and pools stay in the text that clients see, so a
 * replica neither parses them into objects nor encodes them again. PURE.
 */
@NullMarked
package dev.ordinal.journal.pool;

import org.jspecify.annotations.NullMarked;
