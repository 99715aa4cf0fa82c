/** Creates and deletes the machines of pools, as {@code ScalePlanner} decides. */
@Internal
@NullMarked
package dev.ordinal.manager.scaler;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
