/** PURE. The planner decides what is reserved, and which tasks are preempted. */
@Internal
@NullMarked
package dev.ordinal.engine.preemption.plan;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
