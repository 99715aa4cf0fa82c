/**
 * The results of commands: the outcome of a transaction and of each group, and the reason for each
 * refusal. PURE.
 */
@NullMarked
package dev.ordinal.journal.outcome;

import org.jspecify.annotations.NullMarked;
