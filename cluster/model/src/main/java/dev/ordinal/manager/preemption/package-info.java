/** PURE. Who gets room in a full cluster: reservations, and the choice of victims. */
@Internal
@NullMarked
package dev.ordinal.manager.preemption;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
