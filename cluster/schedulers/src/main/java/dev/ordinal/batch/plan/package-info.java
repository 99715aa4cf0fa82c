/** Decides which tasks of which jobs start next, and why others wait. PURE. */
@NullMarked
package dev.ordinal.batch.plan;

import org.jspecify.annotations.NullMarked;
