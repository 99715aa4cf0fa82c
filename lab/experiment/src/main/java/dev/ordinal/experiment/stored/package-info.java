/** The minimal records of the experiments: counters for each node, and one row for each task. */
@NullMarked
package dev.ordinal.experiment.stored;

import org.jspecify.annotations.NullMarked;
