/** The cluster query language: conditions on container instances. PURE. */
@Internal
@NullMarked
package dev.ordinal.scheduler.query;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
