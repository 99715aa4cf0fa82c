/** Computes allocation and waits from the placements of a run. PURE. */
@NullMarked
package dev.ordinal.replay.measure;

import org.jspecify.annotations.NullMarked;
