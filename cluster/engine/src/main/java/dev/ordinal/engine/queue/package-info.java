/** These classes connect the queues of all schedulers to the store, and to each other. */
@Internal
@NullMarked
package dev.ordinal.engine.queue;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
