/** The conditions of a run, drawn from its seed: the group, its environment and the faults. */
@NullMarked
package dev.ordinal.simulation.conditions;

import org.jspecify.annotations.NullMarked;
