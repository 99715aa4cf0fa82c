/** PURE. The records of machine pools, which grow and shrink with the waiting work. */
@Internal
@NullMarked
package dev.ordinal.manager.capacity;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
