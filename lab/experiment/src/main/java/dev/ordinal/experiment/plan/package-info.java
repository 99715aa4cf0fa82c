/** Plans with the shipped planner, and writes the plans as transactions. PURE. */
@NullMarked
package dev.ordinal.experiment.plan;

import org.jspecify.annotations.NullMarked;
