/** Plans the tasks of jobs with the shipped planner. PURE. */
@NullMarked
package dev.ordinal.experiment.plan;

import org.jspecify.annotations.NullMarked;
