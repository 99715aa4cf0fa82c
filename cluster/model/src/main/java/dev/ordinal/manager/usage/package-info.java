/** PURE. What tasks have used, and the sums of each share by day. */
@Internal
@NullMarked
package dev.ordinal.manager.usage;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
