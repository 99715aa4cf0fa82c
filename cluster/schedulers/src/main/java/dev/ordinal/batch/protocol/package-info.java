/** Serves the protocol of custom schedulers: it sends them their state, and commits their plans. */
@Internal
@NullMarked
package dev.ordinal.batch.protocol;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
