/** Attributes the requests of a manager to their callers. */
@Internal
@NullMarked
package dev.ordinal.manager.callers;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
