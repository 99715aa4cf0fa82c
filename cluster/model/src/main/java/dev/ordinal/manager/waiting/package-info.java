/** PURE. Why something waits: the typed reason that schedulers record, and its words. */
@Internal
@NullMarked
package dev.ordinal.manager.waiting;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
