/** Places millions of tasks through real replicas, in real time. */
@NullMarked
package dev.ordinal.experiment.scale;

import org.jspecify.annotations.NullMarked;
