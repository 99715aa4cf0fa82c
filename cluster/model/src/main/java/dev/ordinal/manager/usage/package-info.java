/** PURE. Adds up what the tasks of each share have used, by day. */
@Internal
@NullMarked
package dev.ordinal.manager.usage;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
