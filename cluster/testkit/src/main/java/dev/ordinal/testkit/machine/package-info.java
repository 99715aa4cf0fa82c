/** The containers of simulated machines: what really runs, whatever the store says. */
@Internal
@NullMarked
package dev.ordinal.testkit.machine;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
