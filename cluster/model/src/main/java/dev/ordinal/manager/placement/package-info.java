/** Translates task definitions and requests into the terms of placement. PURE. */
@Internal
@NullMarked
package dev.ordinal.manager.placement;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
