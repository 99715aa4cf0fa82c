/** Preemption reserves capacity for pending tasks, and stops their victims. */
@Internal
@NullMarked
package dev.ordinal.engine.preemption;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
