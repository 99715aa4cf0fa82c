/** PURE. A reservation keeps capacity for the pending tasks of one owner. */
@Internal
@NullMarked
package dev.ordinal.manager.reservation;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
