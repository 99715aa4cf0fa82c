/** Measures how tightly the shipped planner packs GPUs. */
@NullMarked
package dev.ordinal.experiment.packing;

import org.jspecify.annotations.NullMarked;
