/** The model of placement on which the experiments compare architectures. PURE. */
@NullMarked
package dev.ordinal.experiment.placement;

import org.jspecify.annotations.NullMarked;
