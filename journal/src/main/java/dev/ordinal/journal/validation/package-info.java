/**
 * Validation for optimistic concurrency control. It detects conflicts with what a transaction read,
 * checks guards and bounds, and chooses groups and alternatives. PURE.
 */
@NullMarked
package dev.ordinal.journal.validation;

import org.jspecify.annotations.NullMarked;
