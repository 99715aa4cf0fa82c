/** The queue of the tasks of {@code RunTask} that wait for capacity. */
@Internal
@NullMarked
package dev.ordinal.engine.provisioning;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
