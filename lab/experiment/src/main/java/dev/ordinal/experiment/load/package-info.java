/** A load of placements with minimal records. It measures the store, not the engine. */
@NullMarked
package dev.ordinal.experiment.load;

import org.jspecify.annotations.NullMarked;
