/** The model: nodes with capacities, tasks with requests, and placements. PURE. */
@NullMarked
package dev.ordinal.scheduler.cluster;

import org.jspecify.annotations.NullMarked;
