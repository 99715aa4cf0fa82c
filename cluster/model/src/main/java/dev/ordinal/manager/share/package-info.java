/** PURE. How a cluster is shared: quotas, what tasks are charged, and paused schedulers. */
@Internal
@NullMarked
package dev.ordinal.manager.share;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
