/** PURE. These classes order the waiting work of all schedulers, and decide what starts. */
@Internal
@NullMarked
package dev.ordinal.engine.queue.plan;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
