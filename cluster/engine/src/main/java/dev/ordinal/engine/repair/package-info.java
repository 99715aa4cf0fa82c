/** These classes compare the counters of a cluster with its tasks, and correct them. */
@Internal
@NullMarked
package dev.ordinal.engine.repair;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
