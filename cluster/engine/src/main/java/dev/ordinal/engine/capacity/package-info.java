/** PURE. Decides which machines of a pool are created, drained and deleted. */
@Internal
@NullMarked
package dev.ordinal.engine.capacity;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
