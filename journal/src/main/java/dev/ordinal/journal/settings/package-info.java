/** Replicated settings: the feature level and the quota. PURE. */
@NullMarked
package dev.ordinal.journal.settings;

import org.jspecify.annotations.NullMarked;
